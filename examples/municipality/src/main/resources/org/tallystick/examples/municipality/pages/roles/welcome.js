// The page for an address without a role.
/** @import { Screen } from '../kit/router.js' */
import { t } from '../common/texts.js';
import { town } from '../common/town.js';
import { card, el, link, linkButton, row } from '../kit/kit.js';

export const narrow = true;

function drawWelcome() {
  if (!town.isOperator) {
    return card(t('welcome.question'), row(linkButton('audit', t('welcome.audit'), { primary: true })));
  }
  const useCredit = linkButton('holder', t('welcome.useCredit'), { primary: true });
  return [
    card(t('welcome.question'), row(useCredit, linkButton('till', t('welcome.openTill')))),
    el('p', link('office', t('welcome.office'))),
  ];
}

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('welcome.title'), draw: drawWelcome } };
