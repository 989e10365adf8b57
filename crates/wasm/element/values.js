// The values of a figure's choice: a few to choose from, or a length of time to drag.
import { make } from "./markup.js";

/** @typedef {import("./control.js").Choice} Choice */

export class Options {
  box = Object.assign(make("div", ""), { id: "choice", role: "radiogroup" });
  #inputs;

  /**
   * @param {string[]} values
   * @param {string} name
   */
  constructor(values, name) {
    this.box.ariaLabel = name;
    this.#inputs = values.map((value) => {
      const option = this.box.appendChild(make("label", value.trim().replace(/(?<=\d)(?=m?s$)/, " ")));
      return option.appendChild(Object.assign(make("input", ""), { type: "radio", name: "value" }));
    });
  }

  get index() {
    return this.#inputs.findIndex(({ checked }) => checked);
  }

  /**
   * Takes the script's value, unless the reader has chosen one.
   * @param {Choice} choice
   */
  connect({ written }) {
    if (this.index < 0) this.#inputs[written].checked = true;
  }
}

export class Length {
  box = Object.assign(make("div", ""), { id: "length" });
  /** Until the engine has named the steps, its value is a share. */
  #input = Object.assign(make("input", ""), { type: "range", max: "1", step: "any" });
  #shown = Object.assign(make("b", ""), { ariaHidden: "true" });
  /** @type {string[]} */
  #values = [];
  #wasMoved = false;

  /** @param {string} name */
  constructor(name) {
    this.#input.ariaLabel = name;
    this.#input.oninput = () => {
      this.#wasMoved = true;
      this.#show();
    };
    this.box.append(this.#input, this.#shown);
  }

  get index() {
    return this.#input.valueAsNumber;
  }

  /**
   * Takes the script's value, unless the reader has chosen one.
   * @param {Choice} choice
   */
  connect({ values, written }) {
    const last = values.length - 1;
    const value = this.#wasMoved ? Math.round((this.index / Number(this.#input.max)) * last) : written;
    Object.assign(this.#input, { max: last, step: 1, value });
    this.#values = values;
    this.#show();
  }

  #show() {
    // One unit for most steps is easier to follow: 0.5 s, and not 500 ms.
    const value = this.#values[this.index]?.replace(/^(\d+00)ms$/, (_, millis) => `${millis / 1e3}s`);
    this.#shown.textContent = this.#input.ariaValueText = value?.replace(/(?<=\d)(?=[a-z]+$)/, " ") ?? "";
  }
}
