// A service worker: without connection, a page opens from the copies that kit/install.js has made.
// It lies in this folder because a service worker serves only the pages at or below its own address.

/** A proxy answers with this status or a higher one while the gateway behind it is down. */
const BAD_GATEWAY = 502;

/**
 * The server's response, or the copy if the server cannot be reached.
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function respond(request) {
  const response = await fetch(request).catch(() => Response.error());
  const isUnreachable = response.type === 'error' || response.status >= BAD_GATEWAY;
  const copy = isUnreachable ? await caches.match(request) : undefined;
  return copy ?? response;
}

addEventListener('fetch', (event) => {
  const fetching = /** @type {FetchEvent} */ (event);
  if (fetching.request.method === 'GET') {
    fetching.respondWith(respond(fetching.request));
  }
});
