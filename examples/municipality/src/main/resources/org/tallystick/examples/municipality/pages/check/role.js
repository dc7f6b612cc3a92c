// The page on which a third party, such as a landlord, verifies a certificate. It needs no key or sign-in.
import { toHex } from '../../tallystick.js';
import { town } from '../common/town.js';
import { MINUTE, buttons, card, download, el, installForOfflineUse, quickly, redraw, storedTrust } from '../kit/kit.js';
import { savePage } from '../kit/saved-page.js';
import { drawChecker } from './checker.js';
import { explainOrAsk, listsStatus, trustedLedger } from './lists.js';
import { fetchGenesis, keptKnowledge, renewKnowledge } from './store.js';
import { t } from './texts.js';

/** @import { Genesis, LedgerError } from '../../tallystick.js' */
/** @import { Screen } from '../kit/router.js' */
/** @import { Knowledge } from './format/knowledge.js' */
/** @import { BuiltIn } from './saved.js' */

/** The lists are refreshed on a timer, never in response to a verification. */
const RENEWAL_INTERVAL = 15 * MINUTE;

export const narrow = true;

/**
 * @param {string} genesis in hexadecimal
 * @param {Knowledge} knowledge
 */
function saveCopy(genesis, { chainId, file }) {
  const { checkpoint, acceptRecoveries = [] } = storedTrust(chainId);
  /** @type {BuiltIn} */
  const data = { genesis, checkpoint: checkpoint && toHex(checkpoint), acceptRecoveries, lists: toHex(file) };
  return savePage(t('saved.fileName'), { entry: new URL('saved.js', import.meta.url).href, data, owner: town.name });
}

/**
 * Returns the initial lists. Cached lists are used if the server is slow.
 * @param {Genesis} genesis
 * @param {ReturnType<typeof renewKnowledge>} renewal
 */
function firstLists(genesis, renewal) {
  return quickly(renewal).catch(async (problem) => {
    const knowledge = await keptKnowledge(genesis);
    return knowledge ? { knowledge, problem } : renewal;
  });
}

/** @type {Screen['draw']} */
async function drawCheck(_, signal) {
  const { genesis, encoded } = await fetchGenesis();
  const renewal = renewKnowledge(genesis);
  let lists;
  try {
    lists = listsStatus(await firstLists(genesis, renewal), signal);
  } catch (error) {
    if (/** @type {LedgerError} */ (error).recovery) {
      return explainOrAsk(error);
    }
    throw error;
  }
  const { element, show, knowledge } = lists;
  renewal.then(show, console.warn);
  const renew = () => renewKnowledge(genesis, knowledge().file).then(show, () => redraw()); // no lists are trusted any more
  const timer = setInterval(() => renew().catch(console.warn), RENEWAL_INTERVAL);
  signal.addEventListener('abort', () => clearInterval(timer));
  installForOfflineUse().catch(() => undefined); // fails when offline; the previously cached copy remains

  const actions = buttons(
    { label: t('lists.renew'), run: renew },
    { label: t('saved.save'), run: () => saveCopy(encoded, knowledge()) },
    { label: t('lists.save'), run: () => download(t('lists.fileName'), knowledge().file) },
  );
  const privacy = card(t('privacy.title'), el('p', t('privacy.served')), actions, trustedLedger(genesis));
  return [element, drawChecker(knowledge), privacy];
}

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('check.title'), draw: drawCheck } };
