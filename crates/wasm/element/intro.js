// A figure with the attribute `from` plays once by itself, when it comes into view.

/** The share of a figure, or of the window if that is lower, that must be in view. */
const MOSTLY = 0.8;

/**
 * Calls back once, when most of an element is in view.
 * @param {Element} element
 * @param {() => void} then
 */
export function whenSeen(element, then) {
  // In a hidden frame, both heights are 0.
  const threshold = MOSTLY * Math.min(innerHeight / element.getBoundingClientRect().height || 1, 1);
  const watcher = new IntersectionObserver(
    (seen) => {
      if (seen.every(({ intersectionRatio }) => intersectionRatio < threshold)) return;
      watcher.disconnect();
      then();
    },
    { threshold },
  );
  watcher.observe(element);
  return watcher;
}

export class Intro {
  #figure;
  #play;
  /** @type {IntersectionObserver | undefined} */
  #watcher;
  #isOver = false;

  /**
   * @param {HTMLElement} figure
   * @param {() => void} play
   */
  constructor(figure, play) {
    this.#figure = figure;
    this.#play = play;
    // A reader who has chosen a value wants to see its result.
    figure.shadowRoot?.addEventListener("input", () => this.cancel());
  }

  expect() {
    if (!this.#isOver) this.#watcher ??= whenSeen(this.#figure, this.#play);
  }

  cancel() {
    this.#isOver = true;
    this.#watcher?.disconnect();
  }
}
