// A service worker: without connection, a page opens from the copies that kit/install.js has made.
// It lies in this folder because a service worker serves only the pages at or below its own address.

/** A proxy answers with this status or a higher one while the gateway behind it is down. */
const BAD_GATEWAY = 502;

/** A server that answers no request for this long counts as unreachable. A browser would wait for minutes. */
const PATIENCE_MILLIS = 5_000;

/** How many requests the server has answered. */
let answers = 0;

/** True until the next answer, so that a page waits once, and not for each of its modules. */
let isSilent = false;

/** @param {Response} response */
function isUnreachable(response) {
  return response.type === 'error' || response.status >= BAD_GATEWAY;
}

/** @param {Request} request */
async function askServer(request) {
  const response = await fetch(request).catch(() => Response.error());
  if (!isUnreachable(response)) {
    answers++;
    isSilent = false;
  }
  return response;
}

/**
 * Waits as long as other requests get answers: on a slow line, old copies must not mix with new modules.
 * @param {Promise<Response>} answer
 * @returns {Promise<Response | undefined>} undefined if the server is silent
 */
async function unlessSilent(answer) {
  while (!isSilent) {
    const answersBefore = answers;
    /** @type {Promise<undefined>} */
    const patience = new Promise((resolve) => setTimeout(resolve, PATIENCE_MILLIS));
    const response = await Promise.race([answer, patience]);
    if (response) {
      return response;
    }
    isSilent = answers === answersBefore;
  }
  return undefined;
}

/**
 * The server's response, or the copy if the server cannot be reached.
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function respond(request) {
  const answer = askServer(request);
  const copy = await caches.match(request);
  if (!copy) {
    return answer;
  }
  const response = await unlessSilent(answer);
  return response && !isUnreachable(response) ? response : copy;
}

/**
 * Whether kit/install.js fetches a file to renew its copy. That must fail as a whole, or the copies are of two releases.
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
