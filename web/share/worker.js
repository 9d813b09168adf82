// SPDX-License-Identifier: Apache-2.0
// A service worker for one thing: photos that another app shares with the installed page come as a form.
// They wait in a cache until the page takes them (js/images/shared.js). Its scope is this folder, so it
// sees no other request.

/** @param {Request} request */
async function receive(request) {
  const cache = await caches.open("shared");
  await cache.put("form", new Response(await request.formData()));
  return Response.redirect("../#shared", 303);
}

addEventListener("fetch", (/** @type {any} */ event) => {
  if (event.request.method === "POST") {
    event.respondWith(receive(event.request));
  }
});
