// Checks one line of a journal against the proof of its transaction, and a payment against the holder's signature.
/** @import { ProvenTransaction } from '../../tallystick.js' */
/** @import { JournalLine } from '../types.js' */
/** @import { Journal } from './journal.js' */
import { session } from '../../parts.js';
import { verifyStatement } from '../../tallystick.js';
import { formatUnits } from '../common/amounts.js';
import { town } from '../common/state.js';
import { t } from '../texts/texts.js';
import { callsOf, isSamePayment, named, paymentsOf } from './bookings.js';
import { ensureProven, linesOf, unitsOf } from './journal.js';

/**
 * @param {Journal} journal
 * @param {JournalLine} line one of its lines
 * @returns {Promise<string>} what has been proven, in words
 * @throws BAD_PROOF if the line differs from the ledger in any way
 */
export async function proveLine(journal, line) {
  const proof = await session.client.proveTransaction(line.transaction);
  ensureProven(proof.status === 'SUCCEEDED' && proof.time === line.at);
  if (line.posting === 'GRANTED') {
    checkGrant(journal, line, proof);
    return t('evidence.grant', { height: proof.height });
  }
  const upTo = await checkConsent(line, proof, paymentsOf(journal, line, proof));
  return t('evidence.payment', { most: formatUnits(journal.offer, upTo), height: proof.height });
}

/**
 * A line holds the change of a grant and the event its new total, so all lines of the child up to this one are added.
 * @param {Journal} journal
 * @param {JournalLine} line
 * @param {ProvenTransaction} proof
 */
function checkGrant(journal, line, proof) {
  const ofChild = linesOf(journal, 'GRANTED').filter(({ person }) => person === line.person);
  const total = unitsOf(ofChild.slice(0, ofChild.indexOf(line) + 1));
  const grants = named(proof.events, 'Granted').filter(
    ({ owner }) => owner.scheme.name === journal.scheme && owner.person === line.person,
  );
  ensureProven(grants.some(({ granted }) => Number(granted) === total));
}

/**
 * The holder signed in the transaction that began the payment. For a refund or an approved request that is an
 * earlier one. The signed statement is a `Pass` for at most an amount, or a `Consent` to one purchase.
 * @param {JournalLine} line a payment or refund
 * @param {ProvenTransaction} proof of the line's own transaction
 * @param {{card: string, number: string}[]} payments that the line can be about
 * @returns {Promise<number>} the units that the holder signed for
 */
async function checkConsent(line, proof, payments) {
  ensureProven(line.consent && payments.length > 0);
  const opening = line.consent === line.transaction ? proof : await session.client.proveTransaction(line.consent);
  const call = callsOf(opening).find(({ value }) => {
    const given = value?.pass ?? value?.consent;
    return given && payments.some((id) => isSamePayment(id, { card: given.signer, number: given.statement.number }));
  });
  ensureProven(opening.status === 'SUCCEEDED' && call);

  const { pass, consent } = call.value;
  const upTo = Number(pass ? pass.statement.upTo : consent.statement.purchase.amount);
  ensureProven(upTo >= line.units);

  const schema = await session.client.schema('entitlement');
  ensureProven(await verifyStatement(town.chainId, schema, pass ? 'Pass' : 'Consent', pass ?? consent));
  return upTo;
}
