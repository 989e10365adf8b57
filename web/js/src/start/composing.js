// While someone composes Chinese, the keys belong to the input method. This is the first listener that a key reaches,
// so no handler of the page or the editor needs a check of its own.

/** @param {KeyboardEvent} event */
function keepFromHandlers(event) {
  // Safari ends the composition first, and then sends its last key with only this code to tell.
  if (event.isComposing || event.keyCode === 229) event.stopImmediatePropagation();
}

addEventListener("keydown", keepFromHandlers, true);
