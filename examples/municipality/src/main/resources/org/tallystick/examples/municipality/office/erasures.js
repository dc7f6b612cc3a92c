// The latest orders to erase, with the confirmation of each organisation that held the data.
/** @import { Content, Erasure, ErasureConfirmation } from '../types.js' */
import { card, download, el, lines, live } from '../../parts.js';
import { fromBase64 } from '../common/base64.js';
import { formatMoment } from '../common/format.js';
import { buttons } from '../common/forms.js';
import { ask } from '../common/server.js';
import { badge, row } from '../common/widgets.js';
import { t } from '../texts/texts.js';

const CHECK_COMMAND = 'tallystick check-proof erasure-1.proof --genesis genesis.json';

/** @type {Record<string, string>} */
const ORGANISATIONS = {
  municipality: t('erasures.municipality'),
  neighbour: t('erasures.neighbour'),
};

/** @returns {Promise<Content>} */
export function drawErasures() {
  return live(async () => {
    const erasures = await ask('erasures');
    return card(
      null,
      lines(erasures.map(erasureLine)),
      el('small', t('erasures.howToCheck'), el('code', CHECK_COMMAND)),
    );
  });
}

/** @param {Erasure} erasure */
function erasureLine({ order, words: confirmations }) {
  const downloadReceipt = async () => {
    const receipt = await ask('receipt', { order: order.number });
    download(`erasure-${order.number}.proof`, fromBase64(receipt));
  };
  return [
    el('b', t('erasures.order', { number: order.number })),
    el('small', formatMoment(order.at)),
    row(confirmations.map(confirmationBadge)),
    buttons({ label: t('erasures.downloadReceipt'), run: downloadReceipt }),
  ];
}

/** @param {ErasureConfirmation} confirmation */
function confirmationBadge({ holder, word: confirmed, loss }) {
  const name = ORGANISATIONS[holder.organisation] ?? holder.organisation;
  if (loss) {
    return badge('warn', `${name}: ${t('erasures.erasedWithLoss')}`);
  }
  return confirmed
    ? badge('good', `${name}: ${t('erasures.erased')}`)
    : badge('warn', `${name}: ${t('erasures.notYet')}`);
}
