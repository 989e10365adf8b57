// Rules against those of a figure's page. Slides centre their text, and give every `<pre>` a `display`.

export const HOST_STYLE = `
::slotted([hidden]){display:none!important}
#hw,#notice,#unprinted{direction:ltr;text-align:left;text-indent:0;text-transform:none;text-shadow:none;letter-spacing:normal;word-spacing:normal;white-space:normal}`;

/** Keeps a hidden script hidden where it stands before its figure. The figure's own rules don't reach there. */
export function hideScripts() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("pre[hidden]:has(+high-water,+*>high-water:only-child){display:none!important}");
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
