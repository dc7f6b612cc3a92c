// The entry of a worker, which checks one share. workers.js has the other side.
import { LedgerError } from '../../../js/client/errors.js';
import { checkShare } from './shares.js';

/** @import { Share } from './shares.js' */

addEventListener('message', (/** @type {MessageEvent<Share>} */ { data: share }) => {
  checkShare(share, (checked) => postMessage({ checked })).then(
    (sums) => postMessage({ sums }),
    (error) => postMessage(error instanceof LedgerError ? { fault: error.toJSON() } : { failure: String(error) }),
  );
});
