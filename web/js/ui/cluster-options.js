// The options of grouping, folded away until somebody wants them. Which there are, with their
// values, limits and defaults, the server says; the page offers those that it has words for.

import { language, t, translate } from "../i18n.js";
import { element } from "./element.js";

const wordsOf = (name, what) => `choose.option.${name}.${what}`;
const hasWords = (key) => t(key) !== key;
/**
 * What the server has picked by itself is left to it: the describer changes when SigLIP is installed, and
 * the effort depends on the describer.
 */
const isChosen = ({ control: { value, validity }, fallback, isAutomatic }) =>
  validity.valid && !(isAutomatic && value === fallback);
let made = 0; // the page may have several of these

/** Its words follow the language, its values stay. */
export class ClusterOptions {
  #fields = []; // {control, node, strategies: those that take it, or undefined for all}
  #speaksPage = () => false; // whether descriptions can be in the language of the page
  #id = `options-${++made}`;
  #originals = element("input", { type: "checkbox", id: `${this.#id}-originals` });
  #describes = element("input", { type: "checkbox", id: `${this.#id}-describe-images` });
  #hint = element("p", { className: "hint", id: `${this.#id}-strategy-hint` });
  #last;
  #grid;

  /**
   * @param {() => void} onchange called when a value changes
   * @param {{sends?: boolean}} [how] sends: whether to ask what only a run of files has, too
   */
  constructor(onchange, { sends = true } = {}) {
    const label = element("label", { className: "check" }, this.#originals,
      element("span", { "data-t": "choose.originals" }));
    const hint = element("p",
      { className: "hint", id: `${this.#id}-originals-hint`, "data-t": "choose.originalsHint" });
    this.#originals.setAttribute("aria-describedby", hint.id);
    this.#last = element("div", { className: "field wide", hidden: !sends },
      element("label", { className: "check" }, this.#describes, element("span", { "data-t": "choose.describeImages" })),
      label, hint);
    this.#grid = element("div", { className: "option-grid" }, this.#last);
    /** The element to put into the page. */
    this.node = element("details", { className: "options" },
      element("summary", { "data-t": "choose.options" }), this.#grid);
    this.node.addEventListener("change", () => {
      this.update();
      onchange();
    });
  }

  /** Whether files are sent as they are. */
  get originals() {
    return this.#originals.checked;
  }

  set originals(are) {
    this.#originals.checked = are;
  }

  /** Whether each photo is to get a description. A collection keeps no such setting. */
  get describesImages() {
    return this.#describes.checked;
  }

  /** Form fields of POST /v1/cluster; empty ones are the defaults. */
  get fields() {
    const values = this.#fields.filter((field) => this.#isTaken(field))
      .map((field) => [field.control.name, isChosen(field) ? field.control.value : ""]);
    return { ...Object.fromEntries(values), language: this.#speaksPage() ? language : "" };
  }

  /** Show values that were chosen earlier; what is not given is the default. */
  set fields(values) {
    for (const { control, fallback } of this.#fields) {
      control.value = values[control.name] ?? (control.type === "number" ? "" : fallback);
    }
    this.update();
  }

  /** Offer what the server knows; values that were chosen before stay. */
  offer({ options = {}, defaults = {} }) {
    const before = new Map(this.#fields.filter(isChosen).map(({ control }) => [control.name, control.value]));
    this.#speaksPage = () => options.language?.enum.includes(language) ?? false;
    this.#fields = Object.entries(options).filter(([name]) => hasWords(wordsOf(name, "label")))
      .map(([name, schema]) => makeField(`${this.#id}-${name}`, name, schema, defaults[name]));
    for (const { control } of this.#fields) {
      control.value = before.get(control.name) ?? control.value;
    }
    const strategy = this.#fields.find(({ control }) => control.name === "strategy");
    strategy?.control.setAttribute("aria-describedby", this.#hint.id);
    strategy?.node.append(this.#hint);
    this.#grid.replaceChildren(...this.#fields.map(({ node }) => node), this.#last);
    this.update();
  }

  /** Write the words anew. */
  update() {
    translate(this.node);
    this.#hint.textContent = this.#strategy ? t(`choose.strategyHint.${this.#strategy}`) : "";
    for (const field of this.#fields) {
      field.node.hidden = !this.#isTaken(field);
      if (field.control.type === "number") {
        field.control.placeholder = field.fallback > 0 ? field.fallback : t("choose.automatic");
      }
    }
  }

  get #strategy() {
    return this.#fields.find(({ control }) => control.name === "strategy")?.control.value;
  }

  #isTaken({ strategies }) {
    return strategies?.includes(this.#strategy) ?? true;
  }
}

/** @param {object} schema of the option, as GET /v1/info has it */
function makeField(id, name, schema, fallback = schema.default) {
  const control = schema.enum ? makeSelect(name, schema.enum, fallback) : schema.type === "string" ? makeText() : makeNumber(schema);
  Object.assign(control, { id, name });
  const node = element("div", { className: "field" },
    element("label", { htmlFor: control.id, "data-t": wordsOf(name, "label") }), control);
  return { control, node, fallback,
    isAutomatic: name === "effort" || (name === "describer" && schema.default === "auto"),
    strategies: schema["x-strategies"] };
}

function makeSelect(name, values, fallback) {
  const options = values.filter((value) => hasWords(wordsOf(name, value)))
    .map((value) => element("option", { value, "data-t": wordsOf(name, value) }));
  const control = element("select", { className: "select" }, ...options);
  control.value = fallback;
  return control;
}

function makeText() {
  return element("input", { className: "input", type: "text", maxLength: 60, autocapitalize: "off" });
}

function makeNumber({ type, minimum, maximum }) {
  const whole = type === "integer";
  return element("input", { className: "input", type: "number", min: Math.max(minimum, 0),
    max: maximum, step: whole ? 1 : "any", inputMode: whole ? "numeric" : "decimal" });
}
