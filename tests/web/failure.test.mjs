// SPDX-License-Identifier: Apache-2.0
// Failures reach the user in the page's language, and never in the words of the server or the browser.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

import { ApiError, jobError } from "../../web/js/api/client.js";
import { SENTENCES } from "../../web/js/api/sentences.js";
import { failureText, fileReason, jobNotes } from "../../web/js/failure.js";
import { setLanguage, t } from "../../web/js/i18n.js";
import en from "../../web/locales/en.js";

const ROOT = new URL("../../", import.meta.url);

/** The files below a folder whose names match, as [path, text]. */
const sources = (folder, names) => readdirSync(new URL(folder, ROOT), { recursive: true }).filter((path) => names.test(path))
  .map((path) => [path, readFileSync(new URL(folder + path, ROOT), "utf8")]);

test("no module of the interface reads the words of an error, a job or a file's reason", () => {
  const raw = /\.message\b|[{,] *message *[,}]|\$\{(error|reason)\}|String\(error\)/;
  const found = sources("web/js/", /^(ui\/.*|app)\.js$/).flatMap(([path, text]) =>
    text.split("\n").filter((line) => raw.test(line)).map((line) => `${path}: ${line.trim()}`));
  assert.deepEqual(found, [], "use failure.js");
});

test("the server still says each sentence that the page knows, and each has a translation", () => {
  const server = sources("src/", /\.[ch]$/).map(([, text]) => text).join("").replace(/"\s*"/g, "").replaceAll('\\"', '"');
  const others = /^[A-Za-z]+Error$|^(No space left on device|Permission denied|Read-only file system|No such file or directory|Not a directory|The file has changed)$/;
  const parts = Object.values(SENTENCES).flat().filter((words) => !others.test(words)).flatMap((words) => words.split(/\{\w+\}/));
  assert.deepEqual(parts.filter((part) => !server.includes(part)), []);
  assert.deepEqual(Object.keys(en.error.reason), Object.keys(SENTENCES));
});

test("known sentences are translated with their values, and others give way to advice", async () => {
  await setLanguage("es");
  const refused = (detail) => failureText(new ApiError("refused", detail));
  assert.equal(refused('"name" must be a string of 1 to 199 bytes without control characters.'), t("error.reason.nameLength"));
  assert.equal(failureText(jobError({ message: 'The option "into" needs at least one name.' })), "Escribe al menos un nombre.");
  assert.equal(refused("None of the 1 files could be read. The first is a b.jpg: The JPEG data is damaged."),
    "No se puede leer a b.jpg. El archivo está dañado.");
  assert.equal(refused("Something new."), `${t("error.title.refused")}. ${t("error.text.refused")}`);
  assert.equal(failureText(new ApiError("connection"), "No."), `No. ${t("error.title.connection")}. ${t("error.text.connection")}`);
  assert.equal(failureText(new DOMException("Full", "QuotaExceededError")), t("error.reason.noSpace"));
  assert.equal(fileReason("The file is empty."), "El archivo está vacío.");
  assert.equal(fileReason("Something new."), t("error.notRead"));
  await setLanguage("en");
});

test("a scan's notes", () => {
  const job = { message: "1 image cannot be read. x.jpg: The file is empty. Left out 2 files that links lead to outside the folder." };
  assert.equal(jobNotes(job), "Left out 2 links to files outside the folder. 1 file cannot be read. It is listed under “Groups”.");
  assert.equal(jobNotes(job, ["unreadable", "outside"]), "");
  assert.equal(jobNotes({ message: null }), "");
});
