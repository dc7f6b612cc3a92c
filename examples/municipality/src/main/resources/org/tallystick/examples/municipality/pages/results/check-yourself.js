// Lets the user verify a poll, either with one click or by passing its files to another program.
/** @import { Child } from '../../parts.js' */
/** @import { ProvenPoll } from '../ballot/relays.js' */
import { compareWithLedger } from '../ballot/verifier/ledger.js';
import { button, card, disclosure, el, link, output, refuse, row, settings } from '../kit/kit.js';
import { t } from './texts.js';
import { verdictOf, verification } from './verification.js';

const GROWING_PHASES = ['OPEN', 'CLOSED'];

/**
 * The record up to the proven head, even though an open poll may have received more ballots since.
 * @param {ProvenPoll} poll
 * @param {string} relay
 */
function recordAddress({ head }, relay) {
  return `${relay}/polls/${head.poll}/record.bel${head.phase === 'OPEN' ? `?ballots=${head.turnout}` : ''}`;
}

/**
 * @param {string} address
 * @param {AbortSignal} signal
 * @returns {Promise<Blob>} the browser keeps a large one on its disk
 */
async function fetchRecord(address, signal) {
  const response = await fetch(address, { credentials: 'omit', cache: 'no-store', signal }).catch(() => undefined);
  const file = response?.ok && (await response.blob().catch(() => undefined));
  return file || refuse('UNREACHABLE');
}

/** @param {string[]} lines */
function commands(...lines) {
  return el('pre.commands', { translate: 'no', lang: 'en' }, lines.join('\n'));
}

/**
 * @param {ProvenPoll} poll
 * @param {string} relay
 */
function otherPrograms(poll, relay) {
  const id = poll.head.poll;
  const record = el('a.go', { href: recordAddress(poll, relay), download: `${id}.bel` }, t('others.record'));
  const proof = el('a.go', { href: `${relay}/polls/${id}/record.proof`, download: `${id}.proof` }, t('others.proof'));
  const isGrowing = GROWING_PHASES.includes(poll.head.phase);
  return disclosure(
    t('others.title'),
    el('p', t('others.files')),
    row(record, proof),
    isGrowing && el('p.soft', t('others.growing')),
    el('p', t('others.belenios')),
    commands('belenios-tool election verify', 'sirona election verify'),
    el('p.soft', t('others.limits')),
    el('p', t('others.ours')),
    commands(`tallystick poll verify ${id}.bel --proof ${id}.proof --trust trust.json`),
    el('p.soft', t('others.chain'), ' ', el('code.whole', settings.chainId)),
    el('p', link('results/verify', t('others.page'))),
  );
}

/**
 * @param {ProvenPoll} poll whose election is fixed
 * @param {string} relay from which the record is fetched
 * @param {AbortSignal} signal aborts when the reader leaves
 * @returns {Child}
 */
export function checkYourself(poll, relay, signal) {
  const { element, verify } = verification({ usesWorkers: true, signal });
  const run = () =>
    verdictOf(async () => {
      const record = await verify((stop) => fetchRecord(recordAddress(poll, relay), stop));
      await compareWithLedger(record, poll);
      return { record, poll };
    });
  if (poll.head.phase === 'CLOSED') {
    // The result could be published at any moment, and the longer record would then be reported as invalid.
    return card(t('yourself.title'), otherPrograms(poll, relay));
  }
  const result = output();
  return card(
    t('yourself.title'),
    el('p', t('yourself.lead')),
    row(button({ label: t('yourself.button'), run }, result, { primary: true })),
    element,
    result,
    otherPrograms(poll, relay),
  );
}
