// The validators, the quotas of the organisations, and this node.
import { live } from '../actions.js';
import { badge, card, el, facts, short, table } from '../elements.js';
import { byteSize, number } from '../formats.js';
import { hasPowers, healthNote, powerPercent, presenceBadge, quorumSentence } from '../health.js';
import { session } from '../session.js';
import { phrase, t } from '../texts.js';

/** @import { Screen } from '../router.js' */
/** @import { Peer, Quota, Status } from '../session.js' */

const BYTES_PER_MEGABYTE = 1_000_000;

/** The usage fraction at which a quota is marked as nearly exhausted. */
const NEARLY_USED_UP = 0.9;

/** A quota with less than this remaining cannot admit any transaction. */
const MIN_CHARGE_BYTES = 512;

/** @param {Status} status */
function validatorsCard(status) {
  const isWeighted = hasPowers(status.validators);
  const powerHeading = isWeighted ? [t('nodes.power')] : [];
  const headings = [t('common.name'), t('nodes.state'), ...powerHeading, t('nodes.proposed'), t('nodes.signed')];
  const rows = status.validators.map((validator) => [
    el('bdi', validator.name),
    presenceBadge(validator),
    ...(isWeighted ? [`${powerPercent([validator], status.validators)} %`] : []),
    number(validator.proposed),
    number(validator.signed),
  ]);
  const name = t('common.validators');
  return card(name, quorumSentence(status), table(name, headings, rows), el('small', t('nodes.sinceStart')));
}

/**
 * @param {number} used bytes
 * @param {number} limit bytes
 */
function quotaBadge(used, limit) {
  if (limit - used < MIN_CHARGE_BYTES) {
    return badge('bad', t('quotas.spent'));
  }
  return used >= NEARLY_USED_UP * limit && badge('warn', t('quotas.low'));
}

/**
 * @param {number} used bytes
 * @param {number} limit bytes
 */
function quotaGauge(used, limit) {
  const part = limit > 0 ? Math.min(1, used / limit) : 1;
  const meter = el('meter', { value: part, high: NEARLY_USED_UP, optimum: 0, 'aria-hidden': 'true' });
  return [meter, phrase('quotas.use', { used: byteSize(used), limit: byteSize(limit) }), ' ', quotaBadge(used, limit)];
}

/** @param {Quota[]} quotas empty for a ledger without members */
function quotasCard(quotas) {
  if (quotas.length === 0) {
    return null;
  }
  const headings = [t('quotas.owner'), t('quotas.daily'), t('quotas.state')];
  const rows = quotas.map((quota) => [
    quota.organisation ? el('bdi', quota.organisation) : el('span.soft', t('quotas.noOrganisation')),
    quotaGauge(Number(quota.bytesUsed), Number(quota.bytesPerDay)),
    quotaGauge(Number(quota.stateUsed), Number(quota.stateBytes)),
  ]);
  return card(t('quotas.title'), table(t('quotas.title'), headings, rows), el('small', t('quotas.hint')));
}

/** @param {Peer} peer */
function peerLine({ name, node, address }) {
  return el('div', name ?? short(node), ' ', el('code.soft', address));
}

/** @param {Status} status */
function thisNodeCard({ node, pending, storeBytes, projectionLag, peers }) {
  const figures = facts(
    [t('common.id'), el('code', node)],
    [t('nodes.waiting'), number(pending)],
    [t('nodes.disk'), `${number(Math.ceil(Number(storeBytes) / BYTES_PER_MEGABYTE))} MB`],
    [t('nodes.behind'), projectionLag && number(projectionLag)],
    [t('nodes.peers'), peers.length > 0 ? peers.map(peerLine) : t('common.none')],
  );
  return card(t('nodes.thisNode'), figures);
}

/** @returns {Promise<Screen>} */
export async function nodesScreen() {
  const content = await live(async () => {
    const { status } = session;
    return [healthNote(status), validatorsCard(status), quotasCard(status.quotas), thisNodeCard(status)];
  });
  return { title: t('nodes.title'), content };
}
