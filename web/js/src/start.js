// The script in index.html. It starts the page, whose program calls what is listed here.
import "./start/reload.js";
import "./start/composing.js";
import { catchFiles, textOf } from "./start/brought.js";
import { copyText, reserve } from "./start/clipboard.js";
import { connect } from "./start/engine.js";
import { text, versioned } from "./start/files.js";
import "./start/focus.js";
import { showLink } from "./start/link.js";
import { editor } from "./start/loading.js";
import { onDemand } from "./start/on-demand.js";
import { isBehindPicture } from "./start/picture.js";
import { pictures } from "./start/pictures.js";
import { connectReaders } from "./start/readers.js";
import { masked, maskWith } from "./start/secrets.js";
import { webPage } from "./start/single.js";
import { connectTables } from "./start/sweeps.js";
import { classList, keepAtTheEnd, parsed } from "./start/visit.js";

window.highwaterStart = { catchFiles, connect, editor, isBehindPicture, keepAtTheEnd, masked, maskWith, text, textOf };
window.highwaterStart.connectReaders = (...rest) => connectReaders({ text, versioned }, ...rest);
Object.assign(window.highwaterStart, connectTables({ text, versioned }));
const markdown = onDemand("markdown", versioned);
window.highwaterStart.markdownParser = () => markdown().then(({ parse }) => parse, () => {});
window.highwaterStart.clipboard = { copyText, reserve };
window.highwaterStart.pictures = pictures(onDemand("images", versioned));
window.highwaterStart.webPage = (...rest) => webPage(text, ...rest);
// On a phone, the place of notes depends on it (web/style/layout.css).
addEventListener("scroll", () => classList.toggle("scrolled", scrollY > 8));
// A phone's tab begins at its top.
addEventListener("click", ({ isTrusted, target }) => isTrusted && target.closest?.(".tabs button") && scrollTo(0, 0));
showLink(DICTIONARY, parsed);
