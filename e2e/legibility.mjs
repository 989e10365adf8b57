// Whether the texts of pictures and charts can be read, as the browser draws them.

/**
 * Runs in the page. Lists the texts in these elements that are under 12 px, outside their picture, or on another text.
 * @param {Element[]} parts
 */
export function illegible(parts) {
  return parts.flatMap((part) => {
    const frame = [...part.querySelectorAll("svg")].find((it) => it.checkVisibility())?.getBoundingClientRect();
    const shown = [...part.querySelectorAll("text, .values span, .pill")].filter((it) => it.getBoundingClientRect().width > 0 && it.checkVisibility({ visibilityProperty: true }));
    const texts = shown.filter((it) => it.textContent?.trim()).map((text) => {
      const { a, b } = (text instanceof SVGGraphicsElement && text.getScreenCTM()) || { a: 1, b: 0 };
      const size = parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
      const { left, right, top, bottom, width, height } = text.getBoundingClientRect();
      // A line's box is higher than its letters.
      const [across, down] = b ? [(width - size) / 2 + 1, 0.5] : [0.5, (height - size) / 2 + 1];
      // A record on its way passes over whatever lies between.
      const moves = text.closest(".f-trip") !== null;
      return { words: text.textContent, size, moves, left: left + across, right: right - across, top: top + down, bottom: bottom - down };
    });
    if (!frame || texts.length === 0) return ["nothing is drawn"];
    return texts.flatMap(({ words, size, moves, left, right, top, bottom }, index) => {
      const met = texts.slice(0, index).filter((it) => !moves && !it.moves && it.left < right && left < it.right && it.top < bottom && top < it.bottom);
      const found = met.map((other) => `"${words}" overlaps "${other.words}"`);
      if (size < 11.99) found.push(`"${words}" has ${size} px`);
      if (left < frame.left || right > frame.right || top < frame.top || bottom > frame.bottom) found.push(`"${words}" is outside`);
      return found;
    });
  });
}
