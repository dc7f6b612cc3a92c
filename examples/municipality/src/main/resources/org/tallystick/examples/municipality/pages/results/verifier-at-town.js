// The town-hosted verifier, with web workers and a button to save a copy.
/** @import { Screen } from '../kit/router.js' */
/** @import { BuiltIn } from './saved.js' */
import { connect, toHex } from '../../tallystick.js';
import { town } from '../common/town.js';
import { buttons, card, el, note, settings } from '../kit/kit.js';
import { savePage } from '../kit/saved-page.js';
import { ownRelay, presentTrust } from './relays.js';
import { t } from './texts.js';
import { drawVerifier } from './verifier.js';

async function trustedLedger() {
  const given = presentTrust();
  const client = await connect(ownRelay(), { chainId: settings.chainId, ...given });
  const trust = { ...given, trust: (await client.currentTrust().catch(() => given)).trust };
  const { encoded } = JSON.parse(new TextDecoder().decode(await client.bytes('/v1/genesis')));
  return { genesis: client.genesis, encoded, schema: await client.schema('poll'), trust };
}

/** @param {Awaited<ReturnType<typeof trustedLedger>> | undefined} ledger */
function saveCopy(ledger) {
  /** @type {BuiltIn} */
  const data = {};
  if (ledger) {
    const { encoded, schema, trust } = ledger;
    data.ledger = { ...trust, genesis: encoded, schema, checkpoint: trust.checkpoint && toHex(trust.checkpoint) };
  }
  return savePage(t('copy.fileName'), { entry: new URL('saved.js', import.meta.url).href, data, owner: town.name });
}

/** @type {Screen['draw']} */
export async function drawVerifierAtTown(_, signal) {
  const ledger = await trustedLedger().catch(() => undefined);
  return [
    !ledger && note('warn', t('verify.noLedger')),
    drawVerifier({ ledger, usesWorkers: true, signal }),
    card(t('copy.title'), el('p', t('copy.lead')), buttons({ label: t('copy.button'), run: () => saveCopy(ledger) })),
  ];
}
