// <ic-virtual-grid>: any number of cells; only those near the screen are in the page.

/*
 * The element is as high as all its rows; its cells are placed by transforms. Each frame reads one
 * rectangle, then only writes; cells are made in slices, those on the screen first. Rows that are
 * together higher than a browser allows pass by faster than the page scrolls.
 *
 * Keyboard: one stop for Tab (roving tabindex), arrow keys within. In a `listbox` the cell has the
 * focus; in a `list` its first control, and Tab reaches the others of that cell. A cell may hold
 * another grid, which Tab then reaches only there.
 */

import { FlowLayout } from "./flow-layout.js";
import { GridLayout, MAX_HEIGHT } from "./grid-layout.js";

const SLICE_MS = 5; // time for making cells in one frame
const AHEAD = 0.7; // screens that are made ready above and below
const CONTROLS = "a[href], button, input, select, textarea, [tabindex]";
const TYPED_IN = "input:not([type=checkbox]), textarea, select";

/**
 * @typedef {object} GridOptions
 * @property {number | ((width: number) => number)} minColumn  least width of a column in px
 * @property {number} gap  px between cells
 * @property {(columnWidth: number) => number} rowHeight
 * @property {?(items: any[], width: number) => import("./flow-layout.js").LineMaker} [flow]  for cells of different
 *   sizes, instead of columns
 * @property {(item: any) => string} key
 * @property {(item: any, index: number) => HTMLElement} render  makes the cell
 * @property {(item: any) => unknown} [version]  a cell is made anew when this changes
 * @property {(cell: HTMLElement, item: any) => void} [mark]  cheap state of a cell (selected, ...)
 * @property {(items: any[]) => (import("./grid-layout.js").Heading & {render: () => HTMLElement})[]} [headings]
 *   by start. Screen readers skip them, so the cells must say the same.
 * @property {number} [maxRows]  only the first rows are shown, for previews
 * @property {string} label  accessible name
 * @property {'list' | 'listbox'} role
 */

const barHeight = () => parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;

/**
 * Sends `move` (detail: {key, index, shift}) when the arrow keys go to another item, and `layout`
 * when the number of columns changes.
 */
export class VirtualGrid extends HTMLElement {
  /** @type {GridOptions} */
  #options = { minColumn: 120, gap: 8, rowHeight: (width) => width, key: String, role: "list" };
  #items = [];
  #positions = new Map(); // key -> index in #items
  #cells = new Map(); // key -> {node, version}
  #current = 0; // index of the item that Tab reaches
  #columns = 0; // 0: not measured yet
  #columnWidth = 0;
  #width = 0;
  #isReachable = true; // false in a cell of another grid that is not the current one
  #rowStep = 1;
  #headings = [];
  #headingNodes = new Map(); // heading -> node, of those in the page
  #layout = new GridLayout({ count: 0, columns: 1, rowStep: 1 });
  #height = 0; // of the element
  #shift = 0; // how far the rows are moved up within it, if they are higher
  #frame = 0;
  #observer = new ResizeObserver(([entry]) => this.#measure(entry.contentRect.width));
  #onScroll = () => this.#schedule();

  connectedCallback() {
    this.#observer.observe(this);
    // Captured: the scroll of any ancestor moves the grid, and these events do not bubble.
    document.addEventListener("scroll", this.#onScroll, { capture: true, passive: true });
    addEventListener("resize", this.#onScroll);
    this.addEventListener("keydown", this.#onKey);
    this.addEventListener("focusin", this.#onFocus);
    this.#schedule();
  }

  disconnectedCallback() {
    this.#observer.disconnect();
    document.removeEventListener("scroll", this.#onScroll, { capture: true });
    removeEventListener("resize", this.#onScroll);
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
  }

  /** @param {Partial<GridOptions>} options  those left out stay as they are */
  configure(options) {
    Object.assign(this.#options, options);
    this.setAttribute("role", this.#options.role);
    if (this.#options.label) {
      this.setAttribute("aria-label", this.#options.label);
    }
    this.#measure(this.clientWidth);
  }

  get items() {
    return this.#items;
  }

  /** Cells of items that stay (same key and version) are kept. */
  set items(items) {
    const { key } = this.#options;
    const focused = this.#focusedKey();
    this.#items = items;
    this.#positions = new Map(items.map((item, index) => [key(item), index]));
    this.#headings = this.#options.headings?.(items) ?? [];
    this.#current = this.#positions.get(focused)
      ?? Math.min(this.#current, Math.max(0, items.length - 1));
    if (!this.#columns) {
      this.#measure(this.clientWidth); // the observer speaks a frame later
    }
    this.#fit();
    this.#drop(() => true); // only what is gone
    this.#draw(true);
    if (focused !== null && !this.contains(document.activeElement) && items.length) {
      this.focusItem(key(items[this.#current]));
    }
  }

  /** The index of an item, or -1. */
  indexOf(key) {
    return this.#positions.get(key) ?? -1;
  }

  get columnWidth() {
    return this.#columnWidth;
  }

  get layout() {
    return this.#layout;
  }

  /** The height within the layout that is at the top of the window, below its bar; negative above the grid. */
  get offset() {
    const { top } = this.getBoundingClientRect();
    return this.#shiftAt(top) - top + barHeight();
  }

  /** Scroll the window so that `offset` is this, as far as the page allows. */
  scrollToOffset(offset) {
    const [range, excess] = [this.#height - innerHeight, this.#excess];
    const shift = excess && excess * Math.min(1, Math.max(0, offset / (range + excess)));
    scrollBy(0, this.getBoundingClientRect().top + offset - shift - barHeight());
    this.#draw();
  }

  /** Key of the cell in which an event happened, unless a grid within that cell has a cell there. */
  keyAt(target) {
    const node = target.closest?.("[data-key]");
    return node?.parentNode === this ? node.dataset.key : undefined;
  }

  /** The cell of an item, if it is in the page now. */
  cell(key) {
    return this.#cells.get(key)?.node ?? null;
  }

  /** Key of the current item: the one that has, had or would get the focus. */
  get current() {
    return this.#items.length ? this.#options.key(this.#items[this.#current]) : null;
  }

  /** Make the cells of some items (all without `keys`) anew. */
  refresh(keys) {
    for (const key of keys ?? [...this.#cells.keys()]) {
      const cell = this.#cells.get(key);
      if (cell) {
        cell.version = NaN; // equals nothing, itself included
      }
    }
    this.#draw(true);
  }

  /** Call `mark` for all cells in the page. */
  markAll() {
    for (const [key, { node }] of this.#cells) {
      this.#options.mark?.(node, this.#items[this.#positions.get(key)]);
    }
  }

  /** Scroll an item into view, with as little movement as possible. */
  reveal(key) {
    const index = this.#positions.get(key);
    if (index !== undefined && this.#columns) {
      if (this.#excess) {
        this.scrollToOffset(this.#layout.cellOf(index).y - (innerHeight - this.#rowStep) / 2);
      }
      this.#place(this.#make(key, index).node, index);
      this.#order();
      this.cell(key).scrollIntoView({ block: "nearest", inline: "nearest" });
    }
  }

  focusItem(key) {
    const index = this.#positions.get(key);
    if (index === undefined) {
      return;
    }
    this.#setCurrent(index);
    this.reveal(key);
    this.#target(this.cell(key))?.focus({ preventScroll: true });
  }

  // ---- Layout ----

  #measure(width) {
    const { minColumn, gap, rowHeight } = this.#options;
    if (width > 0) {
      const least = typeof minColumn === "function" ? minColumn(width) : minColumn;
      const before = this.#columns;
      this.#width = Math.floor(width);
      this.#columns = Math.max(1, Math.floor((width + gap) / (least + gap)));
      this.#columnWidth = (width - gap * (this.#columns - 1)) / this.#columns;
      this.#rowStep = rowHeight(this.#columnWidth) + gap;
      this.#fit();
      this.#schedule();
      if (before !== this.#columns) {
        this.dispatchEvent(new Event("layout"));
      }
    }
  }

  #fit() {
    const { flow, gap } = this.#options;
    const [count, width, headings] = [this.shown, this.#width, this.#headings];
    if (this.#columns) {
      this.#layout = flow ? new FlowLayout({ count, width, gap, headings, lineFrom: flow(this.#items, width) })
        : new GridLayout({ count, columns: this.#columns, rowStep: this.#rowStep, headings });
    }
    this.#height = Math.min(MAX_HEIGHT, this.#layout.height);
    this.style.height = `${Math.max(0, this.#height - this.#options.gap)}px`;
  }

  get #excess() {
    return this.#layout.height - this.#height;
  }

  /** The shift grows from nothing at the element's top to all the excess at its bottom. */
  #shiftAt(top) {
    return this.#excess
      && this.#excess * Math.min(1, Math.max(0, -top / (this.#height - innerHeight)));
  }

  #schedule() {
    this.#frame ||= requestAnimationFrame(() => this.#draw());
  }

  /** How many of the items are shown at all. */
  get shown() {
    const { maxRows = Infinity } = this.#options;
    return Math.min(this.#items.length, maxRows * Math.max(1, this.#columns));
  }

  #draw(all = false) {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    if (!this.#columns || !this.isConnected) {
      return;
    }
    const { top, width } = this.getBoundingClientRect();
    if (width === 0) {
      return; // hidden
    }
    this.#shift = this.#shiftAt(top);
    const offset = this.#shift - top;
    const near = [offset - AHEAD * innerHeight, offset + (1 + AHEAD) * innerHeight];
    const [seen, seenEnd] = this.#layout.itemsBetween(offset, offset + innerHeight);
    const [from, to] = this.#layout.itemsBetween(...near);
    this.#drawHeadings(this.#layout.headingsBetween(...near));
    const focused = this.#focusedKey();
    if (focused === null && seen < seenEnd
      && (this.#current < seen || this.#current >= seenEnd)) {
      this.#current = seen; // so that Tab does not throw the page back
    }
    this.#drop((index) => index >= from && index < to || index === this.#current);
    const start = performance.now();
    const order = [this.#current, ...span(seen, seenEnd), ...span(from, seen),
      ...span(seenEnd, to)];
    for (const index of order) {
      if (index >= this.shown) {
        continue;
      }
      const key = this.#options.key(this.#items[index]);
      const now = all && index >= seen && index < seenEnd;
      if (!now && !this.#cells.has(key) && performance.now() - start > SLICE_MS) {
        this.#schedule();
        break;
      }
      const { node } = this.#make(key, index);
      this.#place(node, index);
      this.#insert(node, index); // making what is in the cell is part of the slice
    }
    this.#order();
  }

  /** They come before all cells in the document, which keeps them out of #order's way. */
  #drawHeadings(wanted) {
    const before = this.#headingNodes;
    this.#headingNodes = new Map();
    for (const { heading, ...place } of wanted) {
      const node = before.get(heading) ?? heading.render();
      if (!before.delete(heading)) {
        node.ariaHidden = "true";
        this.prepend(node);
      }
      this.#headingNodes.set(heading, node);
      this.#position(node, { ...place, height: heading.height });
    }
    before.forEach((node) => node.remove());
  }

  #drop(stays) {
    for (const [key, { node }] of this.#cells) {
      const index = this.#positions.get(key);
      if (index === undefined || !stays(index)) {
        this.#cells.delete(key);
        node.remove();
      }
    }
  }

  #make(key, index) {
    const { render, version, mark, role } = this.#options;
    const item = this.#items[index];
    const now = version ? version(item) : 0;
    const old = this.#cells.get(key);
    if (old && old.version === now) {
      return old;
    }
    const focused = old?.node.contains(document.activeElement);
    const node = render(item, index);
    node.dataset.key = key;
    node.setAttribute("role", role === "listbox" ? "option" : "listitem");
    old?.node.replaceWith(node);
    const cell = { node, version: now };
    this.#cells.set(key, cell);
    mark?.(node, item);
    this.#stops(node, index === this.#current);
    if (focused) {
      this.#target(node)?.focus({ preventScroll: true });
    }
    return cell;
  }

  #place(node, index) {
    this.#position(node, this.#layout.cellOf(index));
    const rank = `${index} ${this.#items.length}`;
    if (node.gridRank !== rank) {
      node.gridRank = rank;
      node.setAttribute("aria-posinset", index + 1);
      node.setAttribute("aria-setsize", this.#items.length);
    }
    this.#stops(node, index === this.#current);
  }

  /** A place is given in columns, or else in px. */
  #position(node, { column, span = 1, y, ...box }) {
    const { gap } = this.#options;
    const step = this.#columnWidth + gap;
    const { x = column * step, width = span * step - gap, height = this.#rowStep - gap } = box;
    const top = Math.min(y - this.#shift, this.#height);
    const place = `${x} ${top} ${width} ${height}`;
    if (node.gridPlace !== place) {
      node.gridPlace = place;
      node.style.transform = `translate(${x}px, ${top}px)`;
      node.style.width = `${width}px`;
      node.style.height = `${height}px`;
    }
  }

  /** Put a new cell beside its neighbour, if that is there; the rest is up to #order. */
  #insert(node, index) {
    if (node.parentNode !== this) {
      const { key } = this.#options;
      const neighbour = (at) => (at in this.#items ? this.cell(key(this.#items[at])) : null);
      const before = neighbour(index - 1);
      this.insertBefore(node, before ? before.nextSibling : neighbour(index + 1));
    }
  }

  /** Bring the cells into the order of the items: Tab and screen readers follow the document. */
  #order() {
    const active = document.activeElement;
    const sorted = [...this.#cells].sort(([a], [b]) =>
      this.#positions.get(a) - this.#positions.get(b));
    let next = null;
    for (const [, { node }] of sorted.reverse()) {
      if (node.parentNode !== this || node.nextSibling !== next) {
        this.insertBefore(node, next);
      }
      next = node;
    }
    if (active !== document.activeElement && this.contains(active)) {
      active.focus({ preventScroll: true }); // moving a node takes the focus from it
    }
  }

  // ---- Focus ----

  #target(node) {
    return this.#options.role === "listbox" ? node : node?.querySelector(CONTROLS);
  }

  #stops(node, isCurrent) {
    const isStop = isCurrent && this.#isReachable;
    if (node.gridCurrent === isStop) {
      return;
    }
    node.gridCurrent = isStop;
    const inner = node.querySelector("ic-virtual-grid");
    const stops = this.#options.role === "listbox" ? [node] : node.querySelectorAll(CONTROLS);
    for (const stop of stops) {
      if (!inner?.contains(stop)) {
        stop.tabIndex = isStop ? 0 : -1;
      }
    }
    if (inner) {
      inner.#isReachable = isStop;
      inner.#setCurrent(inner.#current);
    }
  }

  #setCurrent(index) {
    const old = this.cell(this.current);
    this.#current = index;
    if (old) {
      this.#stops(old, false);
    }
    const node = this.cell(this.current);
    if (node) {
      this.#stops(node, true);
    }
  }

  #cellOf(element) {
    const node = element?.closest?.("[data-key]");
    return !node || node.parentNode === this ? node : this.#cellOf(node.parentNode);
  }

  #focusedKey() {
    return this.#cellOf(document.activeElement)?.dataset.key ?? null;
  }

  #onFocus = (event) => {
    const index = this.#positions.get(this.#cellOf(event.target)?.dataset.key);
    if (index !== undefined && index !== this.#current) {
      this.#setCurrent(index);
    }
  };

  #onKey = (event) => {
    const modified = event.ctrlKey || event.metaKey || event.altKey;
    if (modified || event.defaultPrevented || event.target.matches(TYPED_IN)) {
      return;
    }
    const rows = Math.max(1, Math.floor(innerHeight / this.#rowStep) - 1);
    const last = this.shown - 1;
    const down = { ArrowUp: -1, ArrowDown: 1, PageUp: -rows, PageDown: rows }[event.key];
    const index = down ? this.#layout.itemBelow(this.#current, down)
      : { ArrowLeft: this.#current - 1, ArrowRight: this.#current + 1, Home: 0, End: last }[event.key];
    if (index === undefined || this.shown === 0) {
      return;
    }
    event.preventDefault();
    if (index >= 0 && index <= last && index !== this.#current) {
      this.focusItem(this.#options.key(this.#items[index]));
      this.dispatchEvent(new CustomEvent("move",
        { detail: { key: this.current, index, shift: event.shiftKey } }));
    }
  };
}

function* span(from, to) {
  for (let index = from; index < to; index++) {
    yield index;
  }
}

customElements.define("ic-virtual-grid", VirtualGrid);
