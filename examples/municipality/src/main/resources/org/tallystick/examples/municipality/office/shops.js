// All registered shops. An officer admits or suspends each for one scheme at a time.
/** @import { Content, Participation, Shop } from '../types.js' */
import { card, el, lines, short } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { buttons } from '../common/forms.js';
import { ask } from '../common/server.js';
import { offerOf, schemeOf } from '../common/state.js';
import { badge, disclosure, spread } from '../common/widgets.js';
import { TRADES } from '../texts/labels.js';
import { t } from '../texts/texts.js';
import { bankAccountDisclosure } from './bank-account.js';

/** @returns {Promise<Content>} */
export async function drawShops() {
  const shops = await ask('shops');
  return el('div.tiles', shops.map(shopCard));
}

/** @param {Shop} shop */
function shopCard({ id, business, known, schemes }) {
  const running = schemes.filter(({ scheme }) => !schemeOf(scheme).ended);
  return card(
    null,
    spread(el('h2', business.name), !known && badge('warn', t('shops.new'))),
    el('small', `${TRADES[business.trade]} · ${business.iban} · `, short(id)),
    lines(running.map((participation) => admissionLine(id, participation))),
    known ? bankAccountDisclosure(id, business.iban) : turnDownDisclosure(id),
  );
}

/**
 * @param {string} shop its id
 * @param {Participation} participation
 */
function admissionLine(shop, { scheme, admission }) {
  const isAdmitted = admission === 'ADMITTED';
  const status = isAdmitted ? badge('good', t('shops.takesPart')) : badge('warn', t('common.notAdmitted'));
  return [
    spread(offerOf(scheme).title, status),
    buttons({
      label: isAdmitted ? t('shops.suspend') : t('shops.admit'),
      run: () => saveAndRedraw('admit', { scheme, shop, admitted: !isAdmitted }),
    }),
  ];
}

/** @param {string} shop its id */
function turnDownDisclosure(shop) {
  return disclosure(
    t('shops.turnDown'),
    buttons({ label: t('shops.erase'), run: () => saveAndRedraw('turnDown', { shop }) }),
  );
}
