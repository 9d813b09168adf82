// The page: choose images, let the server work, show the groups.

import { ApiError, clusterWithPreview, info, session } from "./api/client.js";
import { criterionOf, isOwn, learnAspects, withCriterion } from "./collection/criterion.js";
import { LastResult, photosOf } from "./collection/last-result.js";
import { formatDuration, startLanguage, t } from "./i18n.js";
import { filesOfInput } from "./images/files.js";
import { ImageStore } from "./images/image-store.js";
import { describePhotos } from "./images/metadata.js";
import { offerSharing, takeShared } from "./images/shared.js";
import { keep as remember, kept as remembered, LAST_COLLECTION } from "./insight/kept.js";
import { button, element } from "./ui/element.js";
import { keepNote } from "./ui/keep-note.js";
import { say } from "./ui/live.js";
import { reportFailure } from "./ui/notice-list.js";
import { addressValues, keptPlace, noteInAddress, resultAddress, resultGrouping } from "./ui/route.js";
import { openSettings, setting, settingsSection } from "./ui/settings.js";
import "./ui/image-chooser.js";
import "./ui/work-progress.js";

const TITLE = document.title;
const STARTS_AT_ONCE = "starts-at-once";
const part = (selector) => document.querySelector(selector);
const notices = part("ic-notices");
const chooser = part("ic-chooser");
const progress = part("ic-progress");
const startsAtOnce = part(".starts-at-once");
const last = new LastResult();
let results = null; // <ic-results>, once there was a result

let images = new ImageStore();
let shown = null; // {collection, images, options, seconds, isPreview, names}: the last result's grouping that is shown
const others = new Map(); // its other groupings, by criterion; all share one log of decisions
let code = null; // the modules for results, once they are loaded
let kept = null; // <ic-collection>, once one was opened
let list = null; // <ic-collections>, once the server was asked
let canKeep = false; // whether the server keeps collections for this page
let canLink = false; // whether this page may make collections of the server's folders
let switchOptions; // set while the work was started from a result
let abort = null; // set while there is work
let server = null; // what GET /v1/info says

/** The results need half of the code. */
async function loadResults() {
  try {
    code ??= Object.assign({}, ...await Promise.all([import("./collection/collection.js"),
      import("./collection/stored-result.js"), import("./ui/results-view.js"), import("./ui/result-names.js")]));
  } catch {
    throw new ApiError("connection");
  }
}

/** Show one view of the page: "choose", "working", "results" or "kept". */
function show(view) {
  chooser.hidden = view !== "choose";
  chooser.takesDrops = view === "results";
  progress.hidden = view !== "working";
  if (results) {
    results.hidden = view !== "results";
  }
  if (kept) {
    kept.hidden = view !== "kept";
    if (kept.hidden) {
      kept.close();
      kept.remove();
      document.title = TITLE;
    }
  }
  if (list) {
    list.hidden = view !== "choose";
  }
  document.body.dataset.view = view;
  if (view === "choose") {
    part(".choices").before(notices);
    chooser.update();
    showCollections();
  }
}

// ---- Settings ----

async function showSettings() {
  const [{ siglipOffer }, { reasonOf }] = await Promise.all([import("./ui/siglip-offer.js"), import("./reason.js")]);
  const offer = siglipOffer();
  openSettings(() => {
    const { text, lang } = document.body.dataset.view === "results" ? reasonOf(shown.collection) : {};
    return [settingsSection(t("settings.result"), text === undefined ? [] : [
      element("p", { className: "reason" }, element("span", { lang }, text), ` (${formatDuration(shown.seconds)})`),
      setting(t("settings.again"), () => {
        images = chooser.store = shown.images;
        work(chooser.settings.options);
      })]), offer];
  });
}

// ---- The server ----

function showServer() {
  part(".version").textContent = server
    ? `${server.name} · ${t("app.version", { version: server.version })}` : "";
  part(".version").title = server?.model?.id ?? "";
}

/** @returns {Promise<boolean>} whether the server can be reached */
async function askServer() {
  try {
    server = await info();
    chooser.info = server;
    learnAspects(server);
    notices.remove("offline");
    showServer();
    await showAccount();
  } catch {
    server = null;
    notices.show("offline", () => ({ tone: "bad", text: t("app.offline"),
      actions: [{ label: t("app.retry"), run: askServer }] }));
  }
  return server !== null;
}

// ---- Who is using it ----

/** Ask for the key that the server wants; what was not to be seen without it is shown then. */
async function signIn() {
  const { askForKey } = await import("./ui/sign-in.js");
  if (await askForKey()) {
    notices.remove("key");
    await askServer();
    await (keptPlace() ? showKept() : showCollections());
  }
}

async function signOut() {
  const api = await import("./api/session.js");
  await api.signOut();
  await last.forget();
  location.reload(); // nothing of theirs stays on the screen
}

async function chooseModel() {
  const dialog = await import("./ui/model-dialog.js");
  if (await dialog.chooseModel()) {
    await askServer();
    say(part(".version").title);
  }
}

async function showAccount() {
  const { needs_key: needsKey, name, rights } = await session();
  canLink = rights === "admin";
  part(".models").hidden = !canLink;
  part(".add-folder").hidden = rights !== "write" && !canLink;
  part(".account").replaceChildren(...(name === null ? [] : [`${name} · `,
    button("button quiet small", t("account.signOut"), signOut)]));
  if (needsKey) {
    notices.show("key", () => ({ tone: "info", text: t("account.needed"),
      actions: [{ label: t("account.signIn"), run: signIn }] }));
  }
}

// ---- Kept collections ----

/** Above the choice of images; a newcomer has none and sees nothing of it. */
async function showCollections() {
  if (!list) {
    const { CollectionList } = await import("./ui/collection/collection-list.js");
    list ??= new CollectionList();
    chooser.before(list);
  }
  list.hidden = chooser.hidden;
  canKeep = await list.update();
  chooser.classList.toggle("cannot-keep", !canKeep);
}

async function openCollection(id, view = "") {
  history.pushState({ view: "kept" }, "", `${location.pathname}#/c/${id}${view}`);
  await showKept();
}

/** Link a folder of the server; who may not do that uploads one. */
async function addFolder() {
  if (!canLink) {
    part(".new-collection").webkitdirectory = !part(".choose-folder").hidden;
    part(".new-collection").click();
    return;
  }
  const id = await (await import("./ui/collection/collection-dialogs.js")).askFolder();
  await (id && openCollection(id));
}

async function uploadFolder({ target }) {
  const files = filesOfInput(target.files);
  target.value = "";
  if (files.length === 0) {
    return;
  }
  try {
    const { createNamed } = await import("./ui/collection/collection-dialogs.js");
    await openCollection(await createNamed(/^[^/]+\//.exec(files[0].path)?.[0] ?? t("cluster.photos"), false));
    await kept.add(Promise.resolve({ files }));
  } catch (error) {
    reportFailure(error, { what: t("kept.keepFailed") });
  }
}

/** Show the collection that the address names. */
async function showKept() {
  const { CollectionPage } = await import("./ui/collection/collection-page.js");
  if (!kept) {
    kept = new CollectionPage();
    kept.addEventListener("gone", choose);
  }
  if (!kept.isConnected) {
    progress.after(kept);
  }
  results?.remove(); // what is on both pages must be there once
  show("kept");
  await kept.open();
}

function noteOnKeeping() {
  const { collection } = shown;
  return keepNote({ copies: collection.answer.near_duplicates?.length ?? 0,
    keep: canKeep ? keepResult : null, forget: last.holds(collection) ? forgetResult : null });
}

const notes = () => [notices, noteOnKeeping(), shown.names.progress];

/** The groupings of the last result; the one that is shown comes last. */
const runs = () => [...others.values(), shown];

/** Save the result, and open a view of it. Resolves to the collection, unless the user cancels. */
async function keepResult(view) {
  const { askToKeep, tellLeftOut } = await import("./ui/collection/keep-dialog.js");
  const { collection, images: sent } = shown;
  const saved = await askToKeep(runs(), sent, server?.limits);
  if (saved) {
    shown.names.close();
    sent.clear();
    shown = null; // the collection has it all
    others.clear();
    if (last.holds(collection)) {
      last.forget();
    }
    clearChoice();
    await openCollection(saved.id, view + saved.query);
    say(t("kept.done"));
    tellLeftOut(saved.leftOut);
  }
  return saved ? kept.collection : undefined;
}

// ---- Choosing ----

function choose() {
  show("choose");
  if (history.state?.view !== "choose") {
    history.pushState({ view: "choose" }, "", location.pathname);
  }
}

function clearChoice() {
  images = new ImageStore();
  chooser.store = images;
  notices.remove();
}

/** Start from nothing; the last result stays until the next one. */
function restart() {
  clearChoice();
  choose();
  offerLastResult();
  scrollTo(0, 0);
  chooser.focus();
}

// ---- The last result ----

async function offerLastResult() {
  const found = shown ? null : await last.find();
  const forget = () => (found ? [{ label: t("last.discard"), run: forgetResult }] : []);
  if (shown || found?.photos) {
    notices.show("last", () => ({ tone: "info", text: t("choose.lastResult"),
      actions: [{ label: t("choose.backToResult"), run: backToResult }, ...forget()] }));
  } else if (found) {
    notices.show("last", () => ({ tone: "info", text: t("last.needsPhotos"), actions: forget(),
      list: () => found.result.files.map(({ path }) => path) }));
  }
}

/** Take up what the browser has kept, with its own photos or those chosen again. */
async function restore(found) {
  const photos = found && (found.photos ?? photosOf(found.result, [...images]));
  if (!photos) {
    return false;
  }
  await Promise.all([loadResults(), showCollections()]);
  const store = new ImageStore();
  store.add(photos);
  store.skipped = found.result.skipped ?? [];
  const all = code.reopen(found).map((run) => ({ ...run, images: store }));
  all.forEach(({ collection }) => store.takeThumbnails(collection.answer));
  all.slice(0, -1).forEach((run) => others.set(run.collection.scope, run));
  adopt(all.at(-1));
  last.follow({ id: found.result.id, runs: runs(), images: store });
  return true;
}

async function backToResult() {
  if (shown || await restore(await last.find())) {
    history.pushState({ view: "results" }, "", addressOfShown());
    showResults();
    say(t("app.restored"));
  }
}

/** From now on the chooser has the result's photos. What is removed there stays in the result. */
function chooseFromResult() {
  images = chooser.store = shown.images.copy();
}

/** Photos that were dropped on the result join it, unless a limit or the user's setting holds them in the chooser. */
async function joinResult() {
  show("choose");
  if (startsAtOnce.checked && !chooser.isBlocked) {
    await work(shown.options);
  } else {
    history.pushState({ view: "choose", hasPhotos: true }, "", location.pathname);
  }
}

/** Group what was chosen, unless it is the last result's photos, which the browser had no room for. */
async function takeChosen() {
  const found = shown ? null : await last.find();
  if (found && !found.photos && await restore(found)) {
    if (images.size === found.result.files.length) { // others may be meant for a new result
      images.clear();
    }
    await backToResult();
  } else if (startsAtOnce.checked && (server || await askServer()) && !chooser.hidden && !chooser.isBlocked) {
    await groupChosen();
  }
}

async function forgetResult() {
  await last.forget();
  results?.focusTitle();
  say(t("last.forgotten"));
}

// ---- Working ----

/** The decisions for a run of the chosen images: those of the last result, if any of its photos is among them. */
function logForChosen() {
  const known = [...images].filter(({ id }) => shown?.images.get(id));
  const replaced = new Set(known.filter(({ id, file }) => shown.images.get(id).file !== file).map(({ id }) => id));
  return replaced.size === known.length ? undefined
    : replaced.size > 0 ? shown.collection.log.without(replaced) : shown.collection.log;
}

/** Whether the last result has corrections that a run of the chosen images would not take over. */
async function wouldLoseCorrections() {
  if (shown) {
    return shown.collection.canUndo && !logForChosen();
  }
  const { edits } = await last.find() ?? {};
  return edits?.format === 2 ? edits.log.decisions.some(({ undone }) => !undone) : edits?.journal.length > 0;
}

async function groupChosen() {
  if (await wouldLoseCorrections()) {
    const { askIfSure } = await import("./ui/sheet.js");
    if (!await askIfSure(t("last.replaceTitle"), t("last.replaceWhy"), t("last.replace"))) {
      return;
    }
  }
  await work();
}

/**
 * @param {Record<string, string>} [otherOptions] in place of the chooser's, for the images of the result shown
 * @param {boolean} [throwsRefusal] if the server refuses them, return to the result and reject
 * @param {string} [effort] in place of that of the options
 */
async function work(otherOptions, throwsRefusal = false, effort = "") {
  const { options: chosen, originals, describesImages } = chooser.settings;
  const options = { ...(otherOptions ?? chosen), ...(effort && { effort }) };
  const usesSiglip = server?.describers.includes("cascade") && options.effort !== "quick"
    && (options.strategy || "auto") === "auto" && !["concepts", "none"].includes(options.describer);
  switchOptions = otherOptions;
  abort = new AbortController();
  const { signal } = abort;
  ["last", "doubtful"].forEach((key) => notices.remove(key)); // The others are shown with the result.
  show("working");
  scrollTo(0, 0);
  progress.start(images, originals ? 0 : images.unprepared.length, usesSiglip);
  try {
    const modules = loadResults();
    modules.catch(() => {}); // heard of below
    if (!originals) {
      await images.ready({ signal,
        onProgress: (done, total) => progress.update({ stage: "preparing", done, total }) });
    }
    // Before anything is sent: a server that ends after its answer cannot give the code to show it.
    await modules;
    let run = null;
    const { answer, final } = await clusterWithPreview(images, { originals, signal,
      options: { ...options, ...(images.anyForeign && { thumbnails: "foreign" }), ...(describesImages && { describe_images: true }) },
      onProgress: (event) => (run ? run.names.showProgress(event) : progress.update(event)) });
    const seconds = progress.stop();
    const collection = new code.Collection(answer, { log: logForChosen(), options, skipped: images.skipped });
    runs().filter((earlier) => earlier?.images === images).forEach((earlier) => collection.keepNamesOf(earlier.collection));
    images.takeThumbnails(answer);
    describePhotos(answer, (id) => (!originals && images.get(id)?.format ? images.get(id) : null));
    run = { collection, images, options, seconds, isPreview: final !== null };
    finish(run);
    if (final) {
      run.names.awaitFinal(final, abort).then((hasCome) => {
        run.isPreview = !hasCome;
        return hasCome && last.holds(collection) && last.save(runs(), run.images);
      });
    }
  } catch (error) {
    if (throwsRefusal && error.code === "refused") {
      progress.stop();
      leaveWork();
      throw error;
    }
    await (signal.reason?.effort ? work(otherOptions, throwsRefusal, signal.reason.effort) : giveUp(error));
  } finally {
    abort = null;
  }
}

/** Back to where the work was started: the chooser, or the result that was to be grouped differently. */
function leaveWork() {
  if (switchOptions) {
    showResults();
  } else {
    show("choose");
    chooser.focus();
  }
}

async function giveUp(error) {
  const cancelled = error.name === "AbortError";
  // The browser itself breaks off where a file is not what it was: the chooser tells which.
  if (cancelled || (error.code === "connection" && await images.verify() > 0)) {
    progress.stop();
    leaveWork();
    if (cancelled) {
      say(t("work.cancelled"));
    }
    return;
  }
  progress.fail(error);
  if (error.code === "key") {
    await signIn(); // the session has ended
  }
}

// ---- Results ----

/** Put the results into the page, from which a kept collection takes them. */
function drawResults() {
  const { collection, images: sent, seconds, options } = shown;
  progress.after(results);
  results.hidden = false;
  results.addEventListener("restart", restart); // once, however often this is said
  results.addEventListener("settings", showSettings);
  const existing = runs().map((one) => one.options);
  const starts = { found: canKeep && !isOwn(options) ? options : undefined, keepsConfirmed: canKeep, start: startMine };
  const groupings = () => ({ shown: options, existing, mine: existing.filter(isOwn).at(-1), canAdd: true, choose: showBy, starts,
    suggest: () => shown.names.suggestedBy() });
  results.show(collection, sent, { seconds, notes, groupings, save: canKeep ? keepResult : null });
}

/** Only a collection learns from corrections, and keeps them in other groups. Names alone need none. */
async function startMine(how) {
  if (shown && how.from === "names" && !(canKeep && shown.collection.rearranged)) {
    await showBy({ into: how.names });
  } else {
    await (kept?.collection ?? await keepResult(""))?.startMine(how);
  }
}

/** Group by something else. The first time, the images are sent again. */
async function showBy(wanted) {
  const other = others.get(criterionOf(wanted));
  if (other) {
    enter(other);
    drawResults();
    results.focusGroupBy();
  } else {
    images = chooser.store = shown.images;
    await work(withCriterion(shown.options, wanted), true);
  }
}

/** Make a grouping the one that is shown. Those of other photos are dropped. */
function adopt(run) {
  shown?.names.close();
  if (shown?.images === run.images) {
    others.set(shown.collection.scope, shown);
    others.delete(run.collection.scope);
  } else if (shown) {
    shown.images.clear();
    others.clear();
  }
  results ??= new code.Results();
  shown = Object.assign(run, { names: new code.ResultNames(run.collection, run.images, run.options) });
  run.collection.addEventListener("change", noteStop);
}

/** Adopt a grouping, store it, and give it an entry in the history, unless the address has asked for it. */
function enter(run) {
  const asked = isInResults() && resultGrouping();
  if (asked && shown?.collection.scope === run.collection.scope) {
    noteInAddress({ group: null }); // Its key may be another group's in the new run.
  }
  adopt(run);
  if (asked && criterionOf(asked.wanted) === run.collection.scope) {
    goToStop(asked.stop);
    noteStop();
  } else {
    history.pushState({ view: "results" }, "", addressOfShown());
  }
  last.save(runs(), run.images);
}

function finish(run) {
  enter(run);
  show("results");
  drawResults();
  scrollTo(0, 0);
  results.focusTitle();
}

const stopOfShown = () => shown.collection.levelIndex - shown.collection.chosenLevelIndex;
const addressOfShown = () => resultAddress(shown.options, stopOfShown());

function goToStop(stop) {
  const { collection } = shown;
  collection.setLevel(Math.max(0, Math.min(collection.chosenLevelIndex + stop, collection.levels.length - 1)));
}

function noteStop() {
  const asked = shown && !keptPlace() && resultGrouping();
  if (asked && criterionOf(asked.wanted) === shown.collection.scope && asked.stop !== stopOfShown()) {
    noteInAddress({ stop: stopOfShown() || null });
  }
}

/** Show the grouping and the slider's stop that the address names. */
async function followAddress() {
  const asked = resultGrouping();
  if (asked && criterionOf(asked.wanted) === shown.collection.scope) {
    goToStop(asked.stop);
  } else if (asked) {
    await showBy(asked.wanted).catch(() => {}); // What the server refuses is taken out of the address below.
  }
  const now = resultGrouping();
  if (document.body.dataset.view === "results" && (!now || criterionOf(now.wanted) !== shown.collection.scope)) {
    const { theme, group, image } = Object.fromEntries(addressValues());
    history.replaceState({ ...history.state, view: "results" }, "", addressOfShown());
    noteInAddress(now ? {} : { theme, group, image });
  }
}

function showResults() {
  show("results");
  if (results.isConnected) {
    results.querySelector(".keep").before(notices);
  } else {
    drawResults();
  }
  notices.remove("last");
  results.focusTitle();
}

/** An entry of the history that was typed in, or opened in a new tab, has only its address to go by. */
const isInResults = () => (history.state?.view ? history.state.view === "results"
  : !["", "#shared"].includes(location.hash));

/** Back and forward in the browser's history go between the views, as one expects. */
function onHistory() {
  if (abort) {
    return;
  }
  const toResults = shown && isInResults();
  if (keptPlace()) {
    showKept();
  } else if (!toResults) {
    if (shown && (shown.images === images || (chooser.takesDrops && images.size === 0))) {
      chooseFromResult();
    }
    history.replaceState({ view: "choose", hasPhotos: Boolean(shown) && images.size > 0 }, "", location.pathname);
    show("choose");
    offerLastResult();
    chooser.focus();
  } else {
    if (results.hidden || !results.isConnected) {
      showResults();
    }
    followAddress();
  }
}

// ---- Beginning ----

/** Whether the collection that was open last is still there. Its code loads meanwhile. */
async function canReturnTo(id) {
  await Promise.all([showCollections(), import("./ui/collection/collection-page.js")]);
  return list.has(id);
}

/** Show what was shown before a reload, at the same place, or else the last collection. */
async function begin() {
  const { view, top = 0, hasPhotos } = history.state ?? {};
  const isShared = location.hash === "#shared";
  const lastId = !view && !location.hash && remembered(LAST_COLLECTION, "", null);
  chooser.hidden = Boolean(isInResults() || lastId || keptPlace());
  if (lastId && await canReturnTo(lastId).catch(() => false)) {
    history.replaceState({ view: "kept" }, "", `#/c/${lastId}`);
  }
  if (keptPlace()) {
    await showKept();
  } else if (isInResults() && await restore(await last.find()).catch(() => false)) {
    showResults();
    requestAnimationFrame(() => requestAnimationFrame(() => scrollTo(0, top))); // the wall has its height
    await followAddress();
  } else {
    if (hasPhotos && await restore(await last.find()).catch(() => false)) {
      chooseFromResult();
    }
    history.replaceState({ view: "choose", hasPhotos }, "", location.pathname);
    show("choose");
    await (isShared ? chooser.take(takeShared()) : offerLastResult());
  }
}

last.addEventListener("change", () => shown && results.querySelector(".keep")?.replaceWith(noteOnKeeping()));
chooser.notices = notices;
chooser.store = images;
chooser.addEventListener("start", groupChosen);
chooser.addEventListener("coming", () => chooser.takesDrops && chooseFromResult());
chooser.addEventListener("chosen", () => (chooser.takesDrops ? joinResult() : takeChosen()));
progress.addEventListener("cancel", () => abort?.abort());
progress.addEventListener("quicker", ({ detail }) => abort?.abort({ effort: detail }));
progress.addEventListener("again", () => work(switchOptions));
progress.addEventListener("back", leaveWork);
addEventListener("popstate", onHistory);
addEventListener("beforeunload", (event) => {
  history.replaceState({ ...history.state, top: scrollY }, "");
  if (abort || (shown?.collection.canUndo && !last.holds(shown.collection))) {
    event.preventDefault(); // the browser asks whether to leave
  }
});
document.addEventListener("languagechange", showServer);
document.addEventListener("siglip", askServer);
startsAtOnce.checked = remembered(STARTS_AT_ONCE, "", true);
startsAtOnce.addEventListener("change", () => remember(STARTS_AT_ONCE, "", startsAtOnce.checked));
part(".top .open-settings").addEventListener("click", showSettings);
part(".keys-button").addEventListener("click", async () => (await import("./ui/shortcuts.js")).showShortcuts());
part(".models").addEventListener("click", chooseModel);
part(".add-folder button").addEventListener("click", addFolder);
part(".new-collection").addEventListener("change", uploadFolder);
startLanguage();
offerSharing();
begin();
askServer();
(window.requestIdleCallback ?? setTimeout)(() => loadResults().catch(() => {}));
