// Photos that other apps share with the page once it is installed; see share/worker.js.

import { filesOfInput } from "./files.js";

/** Service workers need HTTPS or localhost. */
export function offerSharing() {
  const register = () => navigator.serviceWorker?.register("share/worker.js");
  addEventListener("appinstalled", register);
  if (matchMedia("(display-mode: standalone)").matches) {
    register();
  }
}

/** Return the shared files and clear them. */
export async function takeShared() {
  const form = await (await caches.match("share/form"))?.formData();
  await caches.delete("shared");
  return { files: filesOfInput(form?.getAll("files").filter((file) => file instanceof File) ?? []), unreadable: [] };
}
