// A labelled progress bar.

import { element } from "../element.js";

export class WorkBar {
  #text = element("span", { className: "work-text" });
  #bar = /** @type {HTMLProgressElement} */ (element("progress", { max: 1 }));

  node = element("div", { className: "work-bar", hidden: true }, this.#text, this.#bar);

  /** @param {string} text @param {number} done @param {number} total 0 if unknown */
  show(text, done = 0, total = 0) {
    this.#text.textContent = text;
    this.#bar.setAttribute("aria-label", text);
    if (total > 0) {
      this.#bar.value = done / total;
    } else {
      this.#bar.removeAttribute("value");
    }
    this.node.hidden = false;
  }

  hide() {
    this.node.hidden = true;
  }
}
