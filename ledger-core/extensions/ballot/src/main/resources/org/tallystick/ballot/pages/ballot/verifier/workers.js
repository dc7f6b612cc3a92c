// Verifies a batch of ballots in a Web Worker.
import { LedgerError } from '../../../js/client/errors.js';
import { checkShare } from './shares.js';

/** @import { ShareChecker } from './shares.js' */

/** A Content Security Policy that requires Trusted Types rejects plain strings as worker URLs. */
function startWorker() {
  const rules = { createScriptURL: () => new URL('worker.js', import.meta.url).href };
  const policy = Reflect.get(globalThis, 'trustedTypes')?.createPolicy('verifier', rules) ?? rules;
  return new Worker(policy.createScriptURL(''), { type: 'module' });
}

/**
 * Verifies a batch in a new worker. Falls back to the calling thread if the worker cannot load, for example when
 * offline.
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
