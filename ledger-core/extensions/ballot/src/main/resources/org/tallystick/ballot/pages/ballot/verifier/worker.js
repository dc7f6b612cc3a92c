// Entry point of a worker that verifies one batch of ballots. See workers.js for the calling side.
import { LedgerError } from '../../../js/client/errors.js';
import { checkShare } from './shares.js';

/** @import { Share } from './shares.js' */

addEventListener('message', (/** @type {MessageEvent<Share>} */ { data: share }) => {
  checkShare(share, (checked) => postMessage({ checked })).then(
    (sums) => postMessage({ sums }),
    (error) => postMessage(error instanceof LedgerError ? { fault: error.toJSON() } : { failure: String(error) }),
  );
});
