// The API of log-in: /v1/session. The server sets a cookie that scripts cannot read.

import { ask } from "./collections.js";

/** @type {(key: string) => Promise<{name: string, rights: string}>} */
export const signIn = (key) => ask("v1/session", { method: "POST", body: { key } });

/** @type {() => Promise<void>} */
export const signOut = () => ask("v1/session", { method: "DELETE" });
