// The card that shows how much of its quota each organisation has used.
import { badge, card, el, t, table } from './parts.js';
import { language } from './words.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** From this part of a quota on, it is marked as nearly used up. */
const LOW = 0.9;

/** A quota with fewer bytes left takes no transaction. */
const SMALLEST_CHARGE = 512;

function size(bytes) {
  let value = bytes;
  let unit = 0;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${value.toLocaleString(language, { maximumFractionDigits: 1 })}\u00a0${UNITS[unit]}`;
}

function warning(used, limit) {
  if (limit - used < SMALLEST_CHARGE) return badge('bad', 'quotaSpent');
  return used >= LOW * limit && badge('warn', 'quotaLow');
}

function gauge(used, limit) {
  const part = limit > 0 ? Math.min(1, used / limit) : 1;
  const meter = el('meter', { value: part, high: LOW, optimum: 0, 'aria-hidden': 'true' });
  return [meter, t('quotaUse', size(used), size(limit)), ' ', warning(used, limit)];
}

/**
 * Shows the quotas of a closed or hybrid network.
 *
 * @param {Object[]} quotas as `GET /v1/status` has them, with sizes in bytes as decimal strings
 * @returns {HTMLElement | null} the card, or null for a ledger without members
 */
export function quotaCard(quotas) {
  if (quotas.length === 0) return null;
  const heads = ['quotaOwner', 'quotaDaily', 'quotaState'].map((word) => t(word));
  const rows = quotas.map((entry) => [
    entry.organisation ? el('bdi', entry.organisation) : el('span.soft', t('noOrganisation')),
    gauge(Number(entry.bytesUsed), Number(entry.bytesPerDay)),
    gauge(Number(entry.stateUsed), Number(entry.stateBytes)),
  ]);
  return card(t('quotas'), table(t('quotas'), heads, rows), el('small', t('quotaHint')));
}
