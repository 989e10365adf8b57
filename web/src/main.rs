//! The page. It draws; all else is done by its engine (`web/engine`).

fn main() {
    // `web/js/src/start/failures.js` shows the message.
    yew::set_custom_panic_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
    highwater_web::app::start();
}
