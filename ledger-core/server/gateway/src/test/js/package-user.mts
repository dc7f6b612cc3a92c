// A user of the npm package. `.ci/javascript package` compiles this against the installed tarball, and runs it.
import { Key, LedgerError, connect, signStatement, verifyStatement } from 'tallystick';
import type { Client, ProvenTransaction, SignedStatement } from 'tallystick';

const chainId = '01'.repeat(32);
const schema = { contract: 'shop', types: { Pass: [{ name: 'number', type: 'long' }] } };

const key: Key = await Key.generate();
const pass: SignedStatement = await signStatement(chainId, schema, 'Pass', { number: 7n }, [key]);
if (!(await verifyStatement(chainId, schema, 'Pass', pass))) {
  throw new Error('The statement does not verify.');
}

/** Only compiled, since it needs a ledger. */
export async function pay(url: string): Promise<ProvenTransaction> {
  const ledger: Client = await connect(url, { key, chainId });
  const paid = await ledger.call('shop', 'Pay', { pass }).catch((error: unknown) => {
    if (error instanceof LedgerError && error.transaction) {
      return ledger.submit(error.transaction);
    }
    throw error;
  });
  // @ts-expect-error The types are precise enough to know that there is no such stream.
  ledger.stream('payments');
  return ledger.proveTransaction(paid.id);
}

console.log('The package compiles and runs.');
