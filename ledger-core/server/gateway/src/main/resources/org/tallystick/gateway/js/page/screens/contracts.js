// All contracts with their versions and emergency stops. Application contracts are listed before built-in ones.
import { contractAccount } from '../../../tallystick.js';
import { live } from '../actions.js';
import { badge, card, el, link, short } from '../elements.js';
import { time } from '../formats.js';
import { title } from '../labels.js';
import { isBuiltIn, isGovernor, ledgerTime, mayRead, session, shownSchema } from '../session.js';
import { findText, phrase, t } from '../texts.js';
import { readVersions, pendingVersions } from '../versions.js';

/** @import { LedgerError } from '../../../tallystick.js' */
/** @import { Screen } from '../router.js' */

/**
 * @param {string} contract
 * @returns {string | undefined} undefined for a contract that is not built in
 */
function descriptionOf(contract) {
  return findText(`about.${contract}`);
}

/**
 * Checks whether a call is paused. The query reverts with the active emergency stop.
 * @param {string} contract
 * @param {string} call empty for all calls
 * @returns {Promise<HTMLElement | null>} null if the call is not stopped
 */
async function stopSentence(contract, call) {
  try {
    await session.client.query('access', 'RequireRunning', { contract, call, at: ledgerTime() });
    return null;
  } catch (error) {
    const { revert } = /** @type {LedgerError} */ (error);
    if (!revert) {
      throw error;
    }
    const stop = {
      call: title(shownSchema(contract), call) || t('contracts.allCalls'),
      time: time(revert.value.until),
      reason: el('bdi', revert.value.reason),
    };
    return el('p', phrase('contracts.stoppedUntil', stop));
  }
}

/**
 * A requested stop may not be active yet, so each affected call is queried.
 * @param {string} contract
 */
async function activeStops(contract) {
  /** @type {{halt: {call: string}}[]} */
  const requests = shownSchema('access') ? await session.client.query('access', 'StopRequestsFor', { contract }) : [];
  const calls = new Set(requests.map(({ halt }) => halt.call));
  const sentences = await Promise.all([...calls].map((call) => stopSentence(contract, call)));
  return sentences.filter(Boolean);
}

/**
 * A live region with a contract's purpose, version and emergency stops.
 * @param {string} contract
 */
export function contractSummary(contract) {
  return live(async () => {
    const knowsStops = mayRead('access') || !shownSchema('access');
    const stops = knowsStops ? await activeStops(contract) : [];
    const version = el('span.soft', phrase('contracts.version', { version: shownSchema(contract)?.version }));
    const state = stops.length > 0 ? badge('bad', t('contracts.stopped')) : badge('good', t('contracts.running'));
    const hidden = !mayRead(contract) && badge('warn', t('hidden.contract'));
    const versions = isBuiltIn(contract) ? null : await readVersions(contract);
    const code = versions?.versions.at(-1)?.code;
    const account = !isBuiltIn(contract) && link(`accounts/${await contractAccount(contract)}`, t('common.account'));
    return [
      el('p', descriptionOf(contract) ?? t('contracts.ofApplication')),
      el('div.row', version, code && short(code), account, knowsStops && state, hidden),
      stops,
      versions && pendingVersions(versions),
    ];
  });
}

/** @param {string} contract */
async function contractCard(contract) {
  return card(link(`contracts/${contract}`, contract), await contractSummary(contract));
}

/**
 * A contract whose first version is approved but not yet active.
 * @param {string} contract
 */
async function comingCard(contract) {
  const summary = await live(async () => {
    const versions = await readVersions(contract);
    const isActive = versions !== null && versions.versions.length > 0;
    return isActive ? link(`contracts/${contract}`, t('contracts.running')) : versions && pendingVersions(versions);
  });
  return card(contract, summary);
}

/** @returns {Promise<Screen>} */
export async function contractsScreen() {
  const names = [...session.client.contracts.keys()];
  const ofApplication = names.filter((name) => !isBuiltIn(name));
  const builtIn = names.filter(isBuiltIn);
  const cards = await Promise.all([...ofApplication, ...builtIn].map(contractCard));
  const firstVersions = (session.versions?.coming ?? []).filter(({ name, code }) => code && !names.includes(name));
  const newCards = await Promise.all(firstVersions.map(({ name }) => comingCard(name)));
  const release = isGovernor() && el('p', link('release', t('release.title')));
  return { title: t('contracts.title'), content: [release, el('div.tiles', newCards, cards)] };
}
