// The town's notary UI. Each visit uses a fresh key, so the town cannot link visits by key.
/** @import { Screen } from '../kit/router.js' */
/** @import { NotaryProof } from './proof-file.js' */
/** @import { BuiltInTrust } from './trust.js' */
import { Key, addAnchor, toHex } from '../../tallystick.js';
import { town } from '../common/town.js';
import { redrawWhenTrustChanges } from '../common/trust-change.js';
import { buttons, card, connectWith, disclosure, el, read, session } from '../kit/kit.js';
import { savePage } from '../kit/saved-page.js';
import { drawCheck, witnessNote } from './check.js';
import { saveProof } from './files.js';
import { drawNextVersion, drawRecord, proveNow } from './record.js';
import { t } from './texts.js';
import { trustOf, trustPanel } from './trust.js';
import { verifyNotarized } from './verdict.js';

export const narrow = true;

/** @returns {Promise<void>} */
export async function start() {
  await connectWith(await Key.generate());
}

/** @returns {Promise<BuiltInTrust>} what this browser was told to trust on the ledger's page, and the town's authorities */
async function presentTrust() {
  const { client } = session;
  const {
    checkpoint,
    trust,
    acceptRecoveries = [],
    authorities,
  } = await client.currentTrust().catch(() => client.trust);
  return {
    authorities: authorities || (await read('NotaryAuthorities')),
    checkpoint: checkpoint && toHex(checkpoint),
    trust,
    recoveries: acceptRecoveries,
  };
}

/**
 * Actions that contact the town. They reveal which entry is requested, so each requires a click.
 * @param {NotaryProof} proof
 * @param {string} name
 * @param {BuiltInTrust} builtIn
 */
function services(proof, name, builtIn) {
  const { genesis } = session.client;
  const withAnchor = async () => {
    const { file } = await addAnchor(session.client, proof.ledgerProof);
    const proven = await verifyNotarized({ ...proof, ledgerProof: file }, genesis, trustOf(genesis, builtIn));
    saveProof(proven.proof, name);
    return [proven.ledger.anchor && witnessNote(proven.ledger.anchor), el('p', t('services.saved'))];
  };
  const again = async () => {
    saveProof((await proveNow(proof)).proof, name);
    return el('p', t('services.saved'));
  };
  return disclosure(
    t('services.title'),
    el('p', t('services.lead')),
    buttons({ label: t('services.anchor'), run: withAnchor }, { label: t('services.again'), run: again }),
  );
}

/** @type {Screen['draw']} */
async function drawCheckAtTown(_, signal) {
  redrawWhenTrustChanges(signal);
  const { genesis } = session.client;
  const builtIn = await presentTrust();
  const saveCopy = async () => {
    const { encoded } = JSON.parse(new TextDecoder().decode(await session.client.bytes('/v1/genesis')));
    const data = { genesis: encoded, trust: { ...builtIn, acceptOneSigner: false } };
    await savePage('notary.html', { entry: new URL('saved.js', import.meta.url).href, data, owner: town.name });
  };
  return [
    drawCheck({
      genesis,
      trust: () => trustOf(genesis, builtIn),
      services: (proof, name) => services(proof, name, builtIn),
    }),
    card(t('copy.title'), el('p', t('copy.lead')), buttons({ label: t('copy.button'), run: saveCopy })),
    trustPanel(genesis, builtIn),
  ];
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('record.tab'), title: t('record.title'), draw: drawRecord },
  version: { tab: t('version.tab'), title: t('version.title'), draw: drawNextVersion },
  check: { tab: t('check.tab'), title: t('check.title'), draw: drawCheckAtTown },
};
