// Finds what a proven transaction has booked. It may have several calls, and so several bookings.
/** @import { ContractRecord, ProvenTransaction } from '../../tallystick.js' */
/** @import { JournalLine } from '../types.js' */

/**
 * The fields of the records of the contract `entitlement` that have a name.
 * @param {ContractRecord[]} records
 * @param {string} name
 */
export function named(records, name) {
  const own = records.filter((record) => record.contract === 'entitlement' && record.name === name && record.value);
  return own.map(({ value }) => value);
}

/**
 * A shop or an office can send several calls in one transaction.
 * @param {Pick<ProvenTransaction, 'call' | 'parts' | 'events'>} proof
 * @returns {ContractRecord[]}
 */
export function callsOf({ call, parts }) {
  return (parts?.map((part) => part.call) ?? [call]).filter(({ contract }) => contract === 'entitlement');
}

/**
 * @param {{card: string, number: string}} first
 * @param {{card: string, number: string}} second
 */
export function isSamePayment(first, second) {
  return first.card === second.card && first.number === second.number;
}

/**
 * The ids of the payments that a transaction has booked as a line says.
 * @param {{scheme: string}} journal
 * @param {Pick<JournalLine, 'posting' | 'shop' | 'person' | 'units'>} line a payment or refund
 * @param {Pick<ProvenTransaction, 'call' | 'parts' | 'events'>} proof
 * @returns {{card: string, number: string}[]}
 */
export function paymentsOf(journal, line, proof) {
  const paid = named(proof.events, 'Booked').filter(({ payment: { purchase, person, booking } }) => {
    const isOfLine = purchase.scheme.name === journal.scheme && purchase.shop === line.shop && person === line.person;
    return isOfLine && booking === 'PAID';
  });
  const fitting = paid.filter(({ id, payment }) => {
    const refunds = named(callsOf(proof), 'Refund').filter((refund) => isSamePayment(refund.payment, id));
    if (line.posting === 'REFUNDED') {
      return refunds.some(({ amount }) => Number(amount) === line.units);
    }
    const bookings = paid.filter((other) => isSamePayment(other.id, id)); // each refund announces its payment again
    return bookings.length > refunds.length && Number(payment.purchase.amount) === line.units;
  });
  return fitting.map(({ id }) => id);
}
