// The dialog that switches the server's model and shows the progress.

import { cancelDownload, models, waitForModel, useModel } from "../api/models.js";
import { formatSize, t } from "../i18n.js";
import { button, element } from "./element.js";
import { openSheet, problemLine } from "./sheet.js";
import { WorkBar } from "./collection/work-bar.js";

/** @typedef {import("../api/models.js").Offer} Offer @typedef {import("../api/models.js").Change} Change */

/** A model's main benefit. @type {(offer: Offer) => "words"|"captions"|"looks"} */
const kindOf = (offer) => (offer.reads_words ? "words" : offer.writes_captions ? "captions" : "looks");

/** @param {Offer} offer @param {() => void} take */
function itemOf({ title, name, use, licence, bytes, installed, recommended }, take) {
  const label = t(installed ? "models.use" : "models.download");
  return element("li", {}, element("div", { className: "words" }, element("strong", {}, title || name),
    element("p", { className: "hint", lang: "en" }, use),
    element("p", { className: "hint" }, [recommended && t("models.best"), !installed && formatSize(bytes), licence]
      .filter(Boolean).join(" · "))),
  button("button small", label, take, { "aria-label": `${label}: ${title || name}` }));
}

/**
 * Let the user choose, and wait for the server.
 * @param {{onlyWords?: boolean}} [how] onlyWords: offer only text models
 * @returns {Promise<boolean>} whether the model was switched
 */
export function chooseModel({ onlyWords = false } = {}) {
  const body = element("div", { className: "offers" });
  const problem = problemLine();
  const work = new WorkBar();
  const life = new AbortController();
  const dialog = openSheet(t("models.title"), [element("p", { className: "hint" }, t("models.why")),
    problem.node, work.node, body]);
  let isTaken = false;

  /** @param {Change} change @param {string} title */
  const follow = async (change, title) => {
    body.replaceChildren(element("p", { className: "sheet-buttons" },
      button("button", t("models.stop"), () => cancelDownload(change.name))));
    isTaken = await waitForModel(change, { signal: life.signal, onProgress: ({ state, done, total }) => {
      body.hidden = state === "ready";
      work.show(state === "ready" ? t("models.starts", { title })
        : t("models.comes", { title, done: formatSize(done), total: formatSize(total) }), done, total);
    } });
    if (isTaken) {
      dialog.close();
    } else {
      await list();
    }
  };

  /** @param {() => Promise<void>} act */
  const attempt = async (act) => {
    if (!await problem.attempt(act) && !life.signal.aborted) {
      await list().catch(() => {}); // The error is already shown.
    }
  };

  const list = async () => {
    const { offered = [], change } = await models({ signal: life.signal });
    const titleOf = (/** @type {string} */ name) => offered.find((one) => one.name === name)?.title || name;
    work.hide();
    body.hidden = false;
    if (change && change.state !== "failed") {
      await follow(change, titleOf(change.name));
      return;
    }
    const kinds = onlyWords ? ["words"] : ["words", "captions", "looks"];
    const parts = kinds.flatMap((kind) => {
      const some = offered.filter((one) => kindOf(one) === kind)
        .sort((a, b) => Number(b.recommended) - Number(a.recommended) || a.bytes - b.bytes);
      return some.length ? [element("h3", {}, t(`models.${kind}`)), element("ul", {}, ...some.map((offer) =>
        itemOf(offer, () => attempt(async () => follow(await useModel(offer.name), titleOf(offer.name))))))] : [];
    });
    body.replaceChildren(...(parts.length ? parts : [element("p", {}, t("models.none"))]));
  };

  attempt(list);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      life.abort();
      resolve(isTaken);
    });
  });
}
