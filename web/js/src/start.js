// The script in index.html. It starts the page, whose program calls what is listed here.
import { connect } from "./start/engine.js";
import { load, text } from "./start/files.js";
import { editor, whenComplete } from "./start/loading.js";
import { isBehindPicture } from "./start/picture.js";
import { classList, keepAtTheEnd } from "./start/visit.js";

window.highwaterStart = { connect, editor, isBehindPicture, keepAtTheEnd, load, text, whenComplete };
// On a phone, the place of notes depends on it (web/style/layout.css).
addEventListener("scroll", () => classList.toggle("scrolled", scrollY > 8));
// A phone's tab begins at its top, in the first picture too. The page's own clicks don't scroll.
addEventListener("click", ({ isTrusted, target }) => isTrusted && target.closest?.(".tabs button") && scrollTo(0, 0));
