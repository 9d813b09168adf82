// Why something failed, in the page's language. Nothing else may show the words of an error, a job or a file's reason.

import { ApiError } from "./api/client.js";
import { meaningsOf } from "./api/sentences.js";
import { formatDuration, t } from "./i18n.js";

/** The page itself refuses what the user asked for. The message is in the page's language. */
export class Refusal extends Error {
  name = "Refusal";
}

/** @param {ReturnType<typeof meaningsOf>} meanings */
const inWords = (meanings) => meanings.map(({ key, values }) => t(`error.reason.${key}`, values)).join(" ");

/** The browser's errors are told by their names. @param {any} error */
const meaningsOfError = (error) => meaningsOf(`${error?.name} ${error?.message}`);

/** @param {any} error */
export const isCancellation = (error) => error?.name === "AbortError";

/** Whether an error has this reason of `SENTENCES`. @param {unknown} error @param {string} reason */
export const isBecause = (error, reason) => meaningsOfError(error).some(({ key }) => key === reason);

/**
 * @param {any} error anything that was thrown
 * @returns {{title: string, text: string, isSpecific: boolean}} the kind of failure, and its reason or else general advice
 */
export function explain(error) {
  const code = error instanceof ApiError ? error.code : error?.name === "AnswerError" ? "answer" : "page";
  const reason = error instanceof Refusal ? error.message : inWords(meaningsOfError(error));
  const advice = code === "busy" && error.retrySeconds
    ? t("error.text.busyFor", { time: formatDuration(error.retrySeconds) }) : t(`error.text.${code}`);
  return { title: t(`error.title.${code}`), text: reason || advice, isSpecific: reason !== "" };
}

/** @param {unknown} error @param {string} [what] a sentence that says what failed */
export function failureText(error, what = "") {
  const { title, text, isSpecific } = explain(error);
  return [what, !isSpecific && `${title}.`, text].filter(Boolean).join(" ");
}

/** Keep the original words for whoever looks into a fault. @param {unknown} error */
export function logFailure(error) {
  const isExpected = [ApiError, DOMException, Refusal].some((kind) => error instanceof kind) || meaningsOfError(error).length > 0;
  console[isExpected ? "warn" : "error"](error);
}

/**
 * Why the server could not read or move a file.
 * @param {string} reason in the server's words @param {"notRead"|"notMoved"} [otherwise]
 */
export const fileReason = (reason, otherwise = "notRead") => inWords(meaningsOf(reason).slice(0, 1)) || t(`error.${otherwise}`);

/**
 * What a finished scan has to say; "" if nothing.
 * @param {{message: string|null}} job @param {string[]} [except] reasons that the user knows already
 */
export const jobNotes = ({ message }, except = []) => inWords(meaningsOf(message ?? "").filter(({ key }) => !except.includes(key)));
