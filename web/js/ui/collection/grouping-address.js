// Keeps the address and the grouping that a collection shows in step, in every tab.

import * as api from "../../api/collections.js";
import { areSnapshots } from "../../insight/dates.js";
import { keep, kept } from "../../insight/kept.js";
import { addressValues, addressWith, keptPlace, noteInAddress } from "../route.js";

/**
 * @typedef {import("../../collection/kept-collection.js").KeptCollection} KeptCollection
 * @typedef {{grouping: string, stop: string|null, chosen: number|null}} Last what this browser showed last,
 *   and the collection's chosen grouping at that time
 */

const LAST = "grouping";

/** @param {string} id */
const lastOf = (id) => kept(LAST, id, /** @type {Last|null} */ (null));

/** @param {KeptCollection} collection */
const awaitsGroups = ({ count, grouping }) => count === 0 || grouping.due;

const isInGroups = () => ["", "events"].includes(keptPlace()?.view ?? "none");

export class GroupingAddress {
  #collection;
  #signal;
  #onNoted;
  /** The part of an address that names the grouping, such as "?grouping=2"; empty until it is known. */
  query = "";
  /** @type {Promise<unknown>} one address is followed at a time */
  #queue = Promise.resolve();
  #following = 0;
  #isFirst = true;
  #isUndecided; // Neither the address nor a user has said what to show.

  /** The grouping to read a collection with, so that it seldom has to be read again. @param {string} id */
  static firstGrouping(id) {
    return Number(addressValues().get("grouping") ?? lastOf(id)?.grouping) || undefined;
  }

  /**
   * @param {KeptCollection} collection
   * @param {AbortSignal} signal
   * @param {() => void} onNoted called when `query` may have changed
   */
  constructor(collection, signal, onNoted) {
    this.#collection = collection;
    this.#signal = signal;
    this.#onNoted = onNoted;
    this.#isUndecided = location.hash === `#${collection.address}` && !collection.chosenGrouping && !lastOf(collection.id);
    for (const type of ["grouping", "change"]) {
      collection.addEventListener(type, () => this.#following === 0 && this.#queryNow !== this.query && this.#note(), { signal });
    }
    collection.addEventListener("choice", () => this.#following === 0 && this.#chosen(), { signal });
    collection.addEventListener("level", () => { this.#isUndecided = false; }, { signal });
    if (this.#isUndecided && awaitsGroups(collection)) { // The dates are known only after the import, which may come in batches.
      collection.addEventListener("change", (event) => {
        const isAtWork = collection.canUndo || collection.selected.keys.length > 0;
        if (/** @type {CustomEvent} */ (event).detail.kind === "grown" && !isAtWork) {
          this.#inTurn(() => this.#turnToEvents()).catch(() => {}); // The subjects stay.
        }
      }, { signal });
    }
  }

  /** Show the grouping that the address names. If it names none, it gets the one that is shown. */
  follow() {
    return this.#inTurn(async () => {
      const collection = this.#collection;
      const { grouping, stop = null } = Object.fromEntries(addressValues());
      const isFirst = this.#isFirst;
      this.#isFirst = false;
      if (grouping) {
        await this.#show({ grouping, stop });
        return;
      }
      const last = isFirst && lastOf(collection.id);
      if (last) {
        await this.#show(last.chosen === collection.chosenGrouping ? last : { grouping: String(collection.chosenGrouping), stop: null });
      }
      await (isInGroups() && this.#followPlace());
      await (isFirst && this.#turnToEvents());
    });
  }

  /** @param {() => Promise<void>} act may show another grouping, which is then noted unless the reader has gone elsewhere */
  #inTurn(act) {
    this.#following++;
    const done = this.#queue.then(act).finally(() => --this.#following === 0 && this.#note());
    this.#queue = done.catch(() => {});
    return done;
  }

  /** @param {{grouping: string, stop: string|null}} values */
  async #show(values) {
    const { grouping, stop } = this.#collection.groupingValues;
    await ((values.grouping !== grouping || values.stop !== stop) && this.#collection.showAt(values));
  }

  /** Without a grouping, an address may still lead to the events, to a heading, or to a group of another grouping. */
  async #followPlace() {
    const collection = this.#collection;
    const place = addressValues();
    const group = place.get("group") ?? "";
    const isGroup = /^\d+$/.test(group);
    if (keptPlace()?.view === "events" && !collection.byEvent) {
      await this.#showEvents();
    } else if (place.has("theme") ? !collection.hasThemes : isGroup && collection.byEvent && keptPlace()?.view === "") {
      await collection.showBy({});
    }
    await (isGroup && !collection.cluster(group) && collection.showGroup(group));
  }

  /** Resolves once they are shown, which may be before the server has made them. */
  #showEvents() {
    return Promise.race([this.#collection.showBy({ strategy: "events" }),
      new Promise((resolve) => { this.#collection.addEventListener("grouping", resolve, { once: true }); })]);
  }

  /** A library of dated snapshots opens on its events, unless anyone has asked for something else. */
  async #turnToEvents() {
    const collection = this.#collection;
    const { id, grouping: { settings: { strategy = "auto" } }, groupings, byCategory, isReadOnly } = collection;
    const isLeftToUs = () => this.#isUndecided && isInGroups() && !addressValues().has("group") && !addressValues().has("image");
    if (isLeftToUs() && !awaitsGroups(collection) && strategy === "auto" && !byCategory
      && (!isReadOnly || groupings.some(({ settings }) => settings.strategy === "events"))
      && await api.timeline(id, { members: 0 }).then(areSnapshots, () => false)
      && isLeftToUs()) { // The user may have gone elsewhere meanwhile.
      await this.#showEvents();
    }
  }

  /** Back undoes a choice in "Group by". */
  #chosen() {
    this.#isUndecided = false;
    if (!this.#signal.aborted && (isInGroups() || keptPlace()?.view === "map")) {
      history.pushState({ view: "kept" }, "", addressWith());
    }
  }

  get #queryNow() {
    const { grouping, stop } = this.#collection.groupingValues;
    return `?${new URLSearchParams({ grouping, ...(stop !== null && { stop }) })}`;
  }

  /** Bring the address in line with the grouping that is shown. */
  #note() {
    const collection = this.#collection;
    const { id, groupingValues: values, groupsAddress, chosenGrouping: chosen } = collection;
    if (this.#signal.aborted || keptPlace()?.id !== id || (this.#isUndecided && !collection.byEvent && awaitsGroups(collection))) {
      return;
    }
    this.query = this.#queryNow;
    noteInAddress(values, isInGroups() ? groupsAddress : undefined);
    if (!this.#isUndecided) {
      keep(LAST, id, { ...values, chosen });
    }
    this.#onNoted();
  }
}
