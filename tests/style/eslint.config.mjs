// SPDX-License-Identifier: Apache-2.0
// The recommended rules, and the globals of each folder. Paths are relative to the root.

import { createRequire } from "node:module";

const require = createRequire(new URL("../../deps/eslint/package.json", import.meta.url));
const js = require("@eslint/js");
const globals = require("globals");

export default [
  js.configs.recommended,
  { files: ["web/**", "src/**"], languageOptions: { globals: globals.browser } },
  { files: ["web/**/*-worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["clients/**"], languageOptions: { globals: globals["shared-node-browser"] } },
  { files: ["tests/**", "bench/**", "tools/**"], languageOptions: { globals: globals.node } },
  // These also contain code that runs in the page.
  { files: ["tests/browser/**", "bench/**"], languageOptions: { globals: globals.browser } },
];
