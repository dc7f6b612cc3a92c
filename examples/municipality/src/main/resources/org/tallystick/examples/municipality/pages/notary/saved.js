// Entry point for a saved copy of the verification page.
/** @import { BuiltInTrust } from './trust.js' */
import { fromHex, readGenesis } from '../../tallystick.js';
import { showSavedPage } from '../kit/saved-page.js';
import { drawCheck } from './check.js';
import { t } from './texts.js';
import { trustOf, trustPanel } from './trust.js';

/** @param {{genesis: string, trust: BuiltInTrust}} builtIn */
async function draw(builtIn) {
  const genesis = await readGenesis(fromHex(builtIn.genesis));
  return [drawCheck({ genesis, trust: () => trustOf(genesis, builtIn.trust) }), trustPanel(genesis, builtIn.trust)];
}

showSavedPage({ title: t('check.title'), draw });
