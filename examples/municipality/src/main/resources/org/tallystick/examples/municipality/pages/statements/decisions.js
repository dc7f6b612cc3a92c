// Signs decisions. A signature covers the work statements' ids, which are content hashes, and the displayed total.
/** @import { Child } from '../../parts.js' */
/** @import { Decision, Work } from './types.js' */
import { toHex } from '../../tallystick.js';
import { disclosure, el, ensure, form, redraw, selectField, signAndWrite, sum, textArea } from '../kit/kit.js';
import { t } from './texts.js';

/** As `WorkRecords.MAX_WORKS`. */
const MAX_WORKS = 50;
const SALT_SIZE = 32;

const GROUNDS = /** @type {const} */ (['QUANTITY', 'RATE', 'NOT_DELIVERED', 'PERIOD', 'BOOKING', 'DUPLICATE', 'OTHER']);

/**
 * @param {string} text
 * @returns {Promise<{note: {salt: string, text: string}, commitment: string}>} as `WorkNote`
 */
async function sealNote(text) {
  const salt = toHex(crypto.getRandomValues(new Uint8Array(SALT_SIZE)));
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`work note ${salt}${text}`));
  return { note: { salt, text }, commitment: toHex(new Uint8Array(digest)) };
}

/**
 * Signs one decision covering the given work statements and re-renders the screen.
 * @param {Decision} decision
 * @param {Work[]} works
 * @param {{ground: string, words: string}} [dispute]
 * @returns {Promise<void>}
 */
export async function decide(decision, works, dispute) {
  ensure(works.length > 0, 'NothingChosen');
  for (let first = 0; first < works.length; first += MAX_WORKS) {
    const some = works.slice(first, first + MAX_WORKS);
    const sealed = dispute && (await sealNote(dispute.words));
    const fields = {
      decision,
      works: some.map(({ id }) => id),
      total: String(sum(some.map(({ row }) => row.amount))),
      objection: dispute && { ground: dispute.ground, note: sealed?.commitment },
    };
    await signAndWrite(
      'DecideStatements',
      { contract: 'agreement', statement: 'WorkVerdict', fields },
      { note: sealed?.note },
    );
  }
  await redraw(t(`done.${decision}`));
}

/**
 * @param {Work[]} works
 * @returns {Child}
 */
export function disputePart(works) {
  const count = works.length;
  const grounds = Object.fromEntries(GROUNDS.map((ground) => [ground, t(`ground.${ground}`)]));
  const fields = [
    selectField(t('dispute.ground'), 'ground', grounds),
    textArea([t('dispute.words'), el('small', t('dispute.private'))], 'words'),
  ];
  /** @param {Record<string, string>} values */
  const run = ({ ground, words }) => decide('DISPUTE', works, { ground, words });
  return disclosure(t('dispute.title', { count }), form(fields, { label: t('dispute.sign'), run }));
}

/**
 * @param {Work[]} works
 * @returns {Child}
 */
export function withdrawalPart(works) {
  const withdraw = { label: t('withdraw.sign'), run: () => decide('WITHDRAW', works) };
  return disclosure(t('withdraw.title', { count: works.length }), form(el('p', t('withdraw.explained')), withdraw));
}
