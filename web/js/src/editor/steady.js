// The editor is as high as its text, and the settings stand below it.

/**
 * Keeps a setting under the pointer when it adds a line to the script, or removes one.
 * @param {HTMLElement} editor
 */
export function keepSettingsSteady(editor) {
  let height = editor.offsetHeight;
  new ResizeObserver(() => {
    document.querySelector(".settings:focus-within")?.scrollBy(0, editor.offsetHeight - height);
    height = editor.offsetHeight;
  }).observe(editor);
}
