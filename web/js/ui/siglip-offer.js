// The button that installs SigLIP, and the progress of the download.

import { installModel, cancelDownload, waitForModel, models } from "../api/models.js";
import { formatSize, t } from "../i18n.js";
import { WorkBar } from "./collection/work-bar.js";
import { button, element } from "./element.js";
import { say } from "./live.js";
import { problemLine } from "./sheet.js";

const SIGLIP = "siglip-base-patch16-224";

/** @typedef {import("../api/models.js").Change} Change */

/** @type {Promise<boolean>|null} the download in progress */
let download = null;
/** @type {(change: Change) => void} updates the newest offer */
let showProgress = () => {};

/** Sends "siglip" to the document once the server has it. @param {Change} first */
function follow(first) {
  download ??= waitForModel(first, { onlyInstalled: true, onProgress: (change) => showProgress(change) })
    .then((isInstalled) => {
      if (isInstalled) {
        say(t("better.done"));
        document.dispatchEvent(new Event("siglip"));
      }
      return isInstalled;
    }).finally(() => {
      download = null;
    });
  return download;
}

/** An element that stays hidden unless the server lacks SigLIP and the user may install it. */
export function siglipOffer() {
  const node = element("div", { className: "siglip-offer", hidden: true });
  const work = new WorkBar();
  const problem = problemLine(t("better.failed"));
  const install = button("button small", "", () => attempt(() => installModel(SIGLIP)), { title: t("better.why") });
  const stop = button("button quiet small", t("models.stop"), () => cancelDownload(SIGLIP), { hidden: true });
  node.append(install, work.node, stop, problem.node);

  /** @param {boolean} isRunning */
  const showRunning = (isRunning) => {
    const hadFocus = node.contains(document.activeElement);
    install.hidden = isRunning;
    stop.hidden = !isRunning;
    work.hide();
    if (hadFocus) {
      (isRunning ? stop : install).focus();
    }
  };

  /** @param {() => Promise<Change>} begin */
  async function attempt(begin) {
    showRunning(true);
    showProgress = ({ state, done, total }) => work.show(state === "ready" || done === total ? t("better.prepares")
      : t("models.comes", { title: "SigLIP", done: formatSize(done), total: formatSize(total) }), done, total);
    await problem.attempt(async () => {
      node.hidden = await follow(await begin());
    });
    showRunning(false);
  }

  models().then(({ offered = [], change }) => {
    const offer = offered.find(({ name, installed }) => name === SIGLIP && !installed);
    node.hidden = !offer;
    install.textContent = t("better.get", { size: formatSize(offer?.bytes ?? 0) });
    if (offer && change?.name === SIGLIP && change.state !== "failed") {
      attempt(async () => change);
    }
  }, () => {}); // no offer without a server
  return node;
}
