// The entry point of a saved offline copy of the verifier. Updated lists are imported from a file.
import { forFetchedProof } from '../../js/client/proofs.js';
import { fromHex, readGenesis } from '../../tallystick.js';
import { card, el, fill, output } from '../kit/kit.js';
import { showSavedPage } from '../kit/saved-page.js';
import { drawChecker } from './checker.js';
import { readKnowledge, updateKnowledge } from './format/knowledge.js';
import { explainRenewal, listsStatus, trustedLedger } from './lists.js';
import { t } from './texts.js';

/**
 * The trust data embedded in a saved copy. Bytes are hexadecimal.
 * @typedef {object} BuiltIn
 * @property {string} genesis
 * @property {string} [checkpoint]
 * @property {readonly string[]} acceptRecoveries
 * @property {string} lists
 */

/** @param {(file: Uint8Array) => Promise<void>} take */
function listsField(take) {
  const result = output();
  const field = el('input', { type: 'file', name: 'lists' });
  field.onchange = async () => {
    const [file] = field.files ?? [];
    field.value = '';
    if (file) {
      const taken = take(new Uint8Array(await file.arrayBuffer()));
      fill(result, await taken.then(() => el('p', t('saved.taken')), explainRenewal));
    }
  };
  return [el('label', t('saved.newer'), field), result];
}

/** @param {BuiltIn} builtIn */
async function drawSaved({ checkpoint, acceptRecoveries, ...bytes }) {
  const genesis = await readGenesis(fromHex(bytes.genesis));
  // The first lists came from the town with this page. Imported ones are verified from their checkpoint.
  const trust = forFetchedProof({ checkpoint: checkpoint ? fromHex(checkpoint) : undefined, acceptRecoveries });
  const lists = listsStatus({ knowledge: await readKnowledge(genesis, fromHex(bytes.lists), trust) });
  const field = listsField(async (file) =>
    lists.show({ knowledge: await updateKnowledge(lists.knowledge(), genesis, file, trust) }),
  );
  const privacy = card(t('privacy.title'), el('p', t('privacy.saved')), field, trustedLedger(genesis));
  return [lists.element, drawChecker(lists.knowledge), privacy];
}

showSavedPage({ title: t('check.title'), draw: drawSaved });
