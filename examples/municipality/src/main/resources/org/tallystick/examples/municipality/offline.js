// A service worker: without connection, the till's page opens from the copies that outbox.js has made.
addEventListener('fetch', (event) => {
  if (event.request.method === 'GET') event.respondWith(answer(event.request));
});

/** A proxy answers with 502 or above while the gateway behind it is away. */
async function answer(request) {
  const response = await fetch(request).catch(() => Response.error());
  const away = response.type === 'error' || response.status >= 502;
  return (away && (await caches.match(request))) || response;
}
