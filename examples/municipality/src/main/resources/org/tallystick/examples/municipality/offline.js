// A service worker: without connection, the till's page opens from the copies that outbox.js has made.
addEventListener('fetch', event => {
  if (event.request.method !== 'GET') return;
  event.respondWith(fetch(event.request).catch(async () => await caches.match(event.request) ?? Response.error()));
});
