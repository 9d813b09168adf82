// The share target: photos that another app posts wait in a cache for js/images/shared.js. The worker's
// scope is this folder, so it sees no other request.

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
