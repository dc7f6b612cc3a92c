// Checks one line of a journal against the proof of its transaction, and a payment against the holder's signature.
/** @import { ProvenTransaction } from '../../tallystick.js' */
/** @import { JournalLine } from '../types.js' */
/** @import { Journal } from './journal.js' */
import { session } from '../../parts.js';
import { verifyStatement } from '../../tallystick.js';
import { formatUnits } from '../common/amounts.js';
import { town } from '../common/state.js';
import { t } from '../texts/texts.js';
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
  checkBooking(journal, line, proof);
  const upTo = await checkConsent(line, proof);
  return t('evidence.payment', { most: formatUnits(journal.offer, upTo), height: proof.height });
}

/**
 * The fields of an event of the contract `entitlement`, which the transaction must have.
 * @param {ProvenTransaction} proof
 * @param {string} name
 */
function provenEvent(proof, name) {
  const event = proof.events.find((candidate) => candidate.contract === 'entitlement' && candidate.name === name);
  ensureProven(event?.value);
  return event.value;
}

/**
 * A line holds the change of a grant and the event its new total, so all lines of the child up to this one are added.
 * @param {Journal} journal
 * @param {JournalLine} line
 * @param {ProvenTransaction} proof
 */
function checkGrant(journal, line, proof) {
  const { owner, granted } = provenEvent(proof, 'Granted');
  const ofChild = linesOf(journal, 'GRANTED').filter(({ person }) => person === line.person);
  const soFar = ofChild.slice(0, ofChild.indexOf(line) + 1);
  ensureProven(owner.scheme.name === journal.scheme && owner.person === line.person);
  ensureProven(Number(granted) === unitsOf(soFar));
}

/**
 * @param {Journal} journal
 * @param {JournalLine} line a payment or refund
 * @param {ProvenTransaction} proof
 */
function checkBooking(journal, line, proof) {
  const { purchase, person, booking } = provenEvent(proof, 'Booked').payment;
  ensureProven(purchase.scheme.name === journal.scheme && purchase.shop === line.shop);
  ensureProven(person === line.person && booking === 'PAID');

  const isRefund = proof.call.name === 'Refund';
  const amount = isRefund ? proof.call.value.amount : purchase.amount;
  ensureProven(isRefund === (line.posting === 'REFUNDED'));
  ensureProven(Number(amount) === line.units);
}

/**
 * The holder signed in the transaction that began the payment. For a refund or an approved request that is an
 * earlier one. The signed statement is a `Pass` for at most an amount, or a `Consent` to one purchase.
 * @param {JournalLine} line a payment or refund
 * @param {ProvenTransaction} proof of the line's own transaction
 * @returns {Promise<number>} the units that the holder signed for
 */
async function checkConsent(line, proof) {
  ensureProven(line.consent);
  const opening = line.consent === line.transaction ? proof : await session.client.proveTransaction(line.consent);
  const { pass, consent } = opening.call.value;
  const signed = pass ?? consent;
  ensureProven(opening.status === 'SUCCEEDED' && signed);

  const payment = provenEvent(proof, 'Booked').id;
  const upTo = Number(pass ? pass.statement.upTo : consent.statement.purchase.amount);
  ensureProven(signed.signer === payment.card && signed.statement.number === payment.number);
  ensureProven(upTo >= line.units);

  const schema = await session.client.schema('entitlement');
  ensureProven(await verifyStatement(town.chainId, schema, pass ? 'Pass' : 'Consent', signed));
  return upTo;
}
