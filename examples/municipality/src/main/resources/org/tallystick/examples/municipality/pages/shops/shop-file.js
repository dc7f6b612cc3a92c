// One shop, for officers and the auditor. Suspension and rejection take effect immediately; all other changes need
// four-eyes approval.
/** @import { Child } from '../../parts.js' */
/** @import { Shop, ShopInScheme } from './details.js' */
/** @import { ListedShop } from './shop-list.js' */
import { town } from '../common/town.js';
import { addressText } from '../common/words.js';
import {
  buttons,
  card,
  checkbox,
  disclosure,
  el,
  form,
  lines,
  note,
  read,
  saveAndRedraw,
  selectField,
  spread,
  wordsFor,
} from '../kit/kit.js';
import { changeCards, detailFacts, detailFields, schemeBadge, standingBadge, typedDetails } from './details.js';
import { t } from './texts.js';

const LIST = 'office/shops';

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawShop({ account }) {
  /** @type {{shop: Shop, suspicions: {concern: string, other: string}[]}} */
  const { shop, suspicions } = await read('ShowShop', { shop: account });
  const warnings = suspicions.map(({ concern, other }) => el('li', wordsFor('note', `shops.${concern}`, { other })));
  const isRegistration = shop.standing === 'WAITING' || shop.standing === 'TURNED_DOWN';
  const details = card(
    shop.business.name,
    el('p', standingBadge(shop.standing)),
    detailFacts(shop.business),
    warnings.length > 0 && note('warn', el('ul.shop-warnings', warnings)),
    town.isOperator && !isRegistration && changeForm(shop),
  );
  const actions = isRegistration ? town.isOperator && (await registrationCards(shop)) : admittedCards(shop);
  return [el('div.halves', details, el('div', actions)), await changeCards(shop)];
}

/** @param {Shop} shop */
function changeForm({ account, business }) {
  /** @param {Record<string, string>} values */
  const run = (values) => saveAndRedraw('ChangeShop', { shop: account, details: typedDetails(values) });
  return disclosure(
    t('shop.change'),
    form([el('p.soft', t('shop.changeExplained')), detailFields(business)], { label: t('shop.askApproval'), run }),
  );
}

/** @param {Shop} shop */
async function registrationCards(shop) {
  const turnDown = {
    label: t('shop.turnDown'),
    run: () => saveAndRedraw('TurnDownShops', { shops: [shop.account] }, t('shop.isTurnedDown')),
  };
  const erase = {
    label: t('shop.erase'),
    run: () => saveAndRedraw('EraseRegistration', { shop: shop.account }, null, LIST),
  };
  const isWaiting = shop.standing === 'WAITING';
  return [
    isWaiting && card(t('shop.admit'), await admissionForm(shop)),
    card(t('shop.notAdmit'), el('p', t('shop.eraseExplained')), isWaiting ? buttons(turnDown, erase) : buttons(erase)),
  ];
}

/**
 * A shop that loses its code re-registers under the same number, so only shops with that number are offered.
 * @param {Shop} shop
 */
async function admissionForm({ account, business, schemes }) {
  /** @type {{shops: ListedShop[]}} */
  const { shops } = await read('ListShops', { search: business.chamberNumber });
  const earlier = shops
    .filter(({ standing }) => standing !== 'REPLACED')
    .map((other) => [other.account, `${other.name}, ${addressText(other.address)}`]);
  const choices = { '': t('shop.replacesNone'), ...Object.fromEntries(earlier) };
  const fields = [
    el('p', t('shop.checkFirst')),
    schemes.map(({ title }, index) => checkbox(title, `scheme${index}`, { checked: true })),
    earlier.length > 0 && selectField(t('shop.replaces'), 'replaces', choices),
  ];
  /** @param {Record<string, string>} values */
  const run = (values) => {
    const chosen = schemes.filter((_, index) => values[`scheme${index}`]).map(({ scheme }) => scheme);
    const replaces = values.replaces || undefined;
    return saveAndRedraw('AdmitShop', { shop: account, schemes: chosen, replaces }, null, LIST);
  };
  return form(fields, { label: t('shop.askApproval'), run });
}

/** @param {Shop} shop */
function admittedCards(shop) {
  const schemes = shop.schemes.map((inScheme) => schemeLine(shop, inScheme));
  return [town.isOperator && suspensionCard(shop), card(t('shop.schemes'), lines(schemes, t('shop.noSchemes')))];
}

/**
 * @param {Shop} shop
 * @param {ShopInScheme} inScheme
 */
function schemeLine({ account, standing }, inScheme) {
  const { scheme, title, admitted } = inScheme;
  const action = admitted
    ? { label: t('shop.dismiss'), run: () => saveAndRedraw('DismissShop', { shop: account, scheme }) }
    : { label: t('shop.admit'), run: () => saveAndRedraw('AdmitShop', { shop: account, schemes: [scheme] }) };
  return [spread(title, schemeBadge(inScheme)), town.isOperator && standing !== 'REPLACED' && buttons(action)];
}

/** @param {Shop} shop */
function suspensionCard({ account: shop, standing }) {
  const action =
    standing === 'SUSPENDED'
      ? { label: t('shop.reinstate'), run: () => saveAndRedraw('ReinstateShop', { shop }) }
      : { label: t('shop.suspendNow'), run: () => saveAndRedraw('SuspendShop', { shop }, t('shop.isSuspended')) };
  return card(t('shop.suspension'), el('p', t('shop.suspensionExplained')), buttons(action));
}
