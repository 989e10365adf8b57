// The script in index.html. It starts the page, whose program calls what is listed here.
import { connect } from "./start/engine.js";
import { load, text } from "./start/files.js";
import { editor, whenComplete } from "./start/loading.js";
import { isBehindPicture } from "./start/picture.js";

window.highwaterStart = { connect, editor, isBehindPicture, load, text, whenComplete };
