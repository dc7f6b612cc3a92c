// A service worker that serves pages offline from the cache that kit/install.js fills. It is in this folder because a
// service worker's scope is limited to its own path.

/** A proxy responds with this status or higher while the upstream gateway is down. */
const BAD_GATEWAY = 502;

/** The server counts as unreachable after this long without any response. Browsers would wait for minutes. */
const TIMEOUT_MILLIS = 5_000;

/** The number of responses received. */
let answers = 0;

/** True until the next response, so that a page times out once rather than per module. */
let isSilent = false;

/** @param {Response} response */
function isUnreachable(response) {
  return response.type === 'error' || response.status >= BAD_GATEWAY;
}

/** @param {Request} request */
async function requestFromServer(request) {
  const response = await fetch(request).catch(() => Response.error());
  if (!isUnreachable(response)) {
    answers++;
    isSilent = false;
  }
  return response;
}

/**
 * Keeps waiting while other requests get responses, so that a slow connection does not mix cached and new modules.
 * @param {Promise<Response>} reply
 * @returns {Promise<Response | undefined>} undefined if the server is silent
 */
async function unlessSilent(reply) {
  while (!isSilent) {
    const answersBefore = answers;
    /** @type {Promise<undefined>} */
    const timeout = new Promise((resolve) => setTimeout(resolve, TIMEOUT_MILLIS));
    const response = await Promise.race([reply, timeout]);
    if (response) {
      return response;
    }
    isSilent = answers === answersBefore;
  }
  return undefined;
}

/**
 * Returns the server's response, or the cached copy if the server is unreachable.
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function respond(request) {
  const reply = requestFromServer(request);
  const copy = await caches.match(request);
  if (!copy) {
    return reply;
  }
  const response = await unlessSilent(reply);
  return response && !isUnreachable(response) ? response : copy;
}

/**
 * Whether a request is a cache refresh by kit/install.js. It must not fall back to the cache, which would mix two
 * releases.
 * @param {Request} request
 */
function renewsCopy({ destination, url }) {
  return destination === '' && /\.(js|css)$/.test(url);
}

addEventListener('fetch', (event) => {
  const fetching = /** @type {FetchEvent} */ (event);
  if (fetching.request.method === 'GET' && !renewsCopy(fetching.request)) {
    fetching.respondWith(respond(fetching.request));
  }
});
