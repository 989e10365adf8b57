// The tests serve the page as `cargo xtask serve` does.
export { BASE, serve } from "../web/js/server.mjs";
