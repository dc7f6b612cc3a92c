// Lets a worker of the browser check a share.
import { LedgerError } from '../../../js/client/errors.js';
import { checkShare } from './shares.js';

/** @import { ShareChecker } from './shares.js' */

/** A content security policy that demands Trusted Types accepts no plain string as the address of a worker. */
function startWorker() {
  const rules = { createScriptURL: () => new URL('worker.js', import.meta.url).href };
  const policy = Reflect.get(globalThis, 'trustedTypes')?.createPolicy('verifier', rules) ?? rules;
  return new Worker(policy.createScriptURL(''), { type: 'module' });
}

/**
 * Checks a share in a new worker. If that cannot load, as without a connection, the calling thread does the work.
 * @type {ShareChecker}
 */
export async function checkInWorker(share, onChecked, signal) {
  const worker = startWorker();
  try {
    return await new Promise((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason));
      worker.onerror = () => resolve(checkShare(share, onChecked, signal));
      worker.onmessage = ({ data: { checked, sums, fault, failure } }) => {
        if (checked) {
          onChecked(checked);
        } else if (sums) {
          resolve(sums);
        } else {
          reject(fault ? new LedgerError(fault.reason, fault.message) : new Error(failure));
        }
      };
      worker.postMessage(share);
    });
  } finally {
    worker.terminate();
  }
}
