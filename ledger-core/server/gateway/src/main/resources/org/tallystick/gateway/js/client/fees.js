// Builds fee offers. A gateway's quote can never raise an offer above the user's limit.
import { fromHex, tag, toHex } from './bytes.js';
import { readTransaction } from './claims.js';
import { check } from './errors.js';
import { Key, signWithAll } from './keys.js';

/** @import { Connection } from './connection.js' */
/** @import { Economy } from './genesis.js' */
/** @import { KeyData } from './keys.js' */
/** @import { SignedTransaction, TransactionBody } from './signing.js' */

/**
 * How a client pays. Amounts are in the token's smallest units. Fees are experimental.
 * @typedef {object} Payment
 * @property {number | bigint | string} [limit] the maximum fee per transaction; by default ten million units at the minimum
 *   price of the genesis
 * @property {number | bigint | string} [tip] the priority fee per unit
 * @property {{account: string, sign: (transaction: SignedTransaction) => Promise<string[]>}} [sponsor] pays in place of
 *   the sender; `sign` fetches the result of its `signAsSponsor`
 * @property {(offer: {max: bigint, symbol: string}) => Promise<boolean>} [confirm] is asked before each signature;
 *   any answer but `true` declines
 */

/** @typedef {Record<'basePrice' | 'resourceLimit' | 'sizeUnits' | 'signatureUnits', string>} Quote */

const UNITS_OF_DEFAULT_LIMIT = 10_000_000n;

/** The number of sponsor signatures that an offer budgets for. */
const SPONSOR_SIGNATURES = 3n;

/**
 * @param {bigint} first
 * @param {bigint} second
 */
function smaller(first, second) {
  return first < second ? first : second;
}

/**
 * Returns the fee and resource limit for a quote. The fee covers a doubling of the base price, up to the user's limit.
 * @param {Quote} quote
 * @param {Economy} economy
 * @param {Payment} payment
 * @param {{signatures: number, maxResourceLimit: number | bigint | string}} transaction
 * @throws {LedgerError} FEE_TOO_LOW if the present price is above the limit; MALFORMED for an account or key as sponsor
 */
export function offerFor(quote, economy, { limit, tip = 0, sponsor }, { signatures, maxResourceLimit }) {
  const isSponsor = typeof sponsor?.sign === 'function' && !(sponsor instanceof Key);
  check(
    !sponsor || isSponsor,
    'payment.sponsor must be { account, sign }, where sign returns what signAsSponsor gives',
  );
  const bound = BigInt(limit ?? BigInt(economy.minPrice) * UNITS_OF_DEFAULT_LIMIT);
  const ofSender = BigInt(signatures - 1) * BigInt(quote.signatureUnits);
  const ofSponsor = sponsor ? SPONSOR_SIGNATURES * BigInt(quote.signatureUnits) : 0n;
  const resourceLimit = smaller(BigInt(maxResourceLimit), BigInt(quote.resourceLimit) + ofSender);
  const units = resourceLimit + BigInt(quote.sizeUnits) + ofSender + ofSponsor;
  const minimum = units * (BigInt(quote.basePrice) + BigInt(tip));
  check(minimum <= bound, `the call can cost ${minimum}, above this client's limit of ${bound}`, 'FEE_TOO_LOW');
  const max = smaller(bound, minimum + units * BigInt(quote.basePrice));
  return { resourceLimit, fee: { max, tip, sponsor: sponsor?.account } };
}

/**
 * Requests a quote and the user's confirmation.
 * @param {Connection} connection
 * @param {Economy} economy
 * @param {Payment} payment
 * @param {Pick<TransactionBody, 'sender' | 'contract' | 'call' | 'resourceLimit'> & {signatures: number}} draft with
 *   the ledger's highest resource limit
 * @returns {Promise<Pick<TransactionBody, 'fee' | 'resourceLimit'>>} without a fee for a call that is free
 * @throws {LedgerError} FEE_TOO_LOW, FEE_DECLINED, or that of the request
 */
export async function agreeOnFee(connection, economy, payment, { sender, contract, call, resourceLimit, signatures }) {
  const { quote } = await connection.json('/v1/quotes', { sender, contract, call: toHex(call) });
  if (!quote) {
    return { resourceLimit };
  }
  const offer = offerFor(quote, economy, payment, { signatures, maxResourceLimit: resourceLimit });
  const isAgreed = !payment.confirm || (await payment.confirm({ max: offer.fee.max, symbol: economy.symbol })) === true;
  check(isAgreed, 'the fee was declined, and nothing was signed', 'FEE_DECLINED');
  return offer;
}

/**
 * Signs as a transaction's sponsor, agreeing to pay once, up to its `fee.max`. Fees are experimental.
 * @param {Pick<SignedTransaction, 'body'>} transaction
 * @param {readonly (Key | KeyData)[]} keys of the sponsor
 * @param {(body: Awaited<ReturnType<typeof readTransaction>>) => boolean | Promise<boolean>} accepts decides by what
 *   will be signed: look at least at `chainId`, `fee.sponsor` and `fee.max`
 * @returns {Promise<string[]>} its `sponsorSignatures`
 * @throws {LedgerError} FEE_DECLINED
 */
export async function signAsSponsor(transaction, keys, accepts) {
  const body = await readTransaction(fromHex(transaction.body));
  const message = [tag('spons'), body.chainId, body.id];
  check(body.fee?.sponsor && (await accepts(body)), 'the sponsor does not pay for this transaction', 'FEE_DECLINED');
  return signWithAll(keys, message);
}
