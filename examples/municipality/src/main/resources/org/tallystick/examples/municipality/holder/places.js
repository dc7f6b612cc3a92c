// The shops that take part in each running scheme.
/** @import { Content } from '../types.js' */
import { card, el, lines } from '../../parts.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { spread } from '../common/widgets.js';
import { TRADES } from '../texts/labels.js';

/** @returns {Promise<Content>} */
export async function drawPlaces() {
  const shopsByScheme = await ask('places');
  return Object.entries(shopsByScheme).map(([name, shops]) =>
    card(offerOf({ name }).title, lines(shops.map(shopLine))),
  );
}

/** @param {{name: string, trade: string}} shop */
function shopLine({ name, trade }) {
  return spread(name, el('span.soft', TRADES[trade]));
}
