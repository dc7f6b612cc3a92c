// The page for an address without a role. It has the shape of a `Role`.
/** @import { Screen } from './types.js' */
import { card } from '../parts.js';
import { connectAsPhone } from './common/keys.js';
import { linkButton, primaryLinkButton, row } from './common/widgets.js';
import { t } from './texts/texts.js';

export const start = connectAsPhone;

/** @returns {undefined} since the header shows only the name of the town */
export function name() {
  return undefined;
}

function drawWelcome() {
  return card(
    t('welcome.question'),
    row(primaryLinkButton('holder', t('welcome.useCredit')), linkButton('till', t('welcome.openTill'))),
  );
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { title: t('welcome.title'), draw: drawWelcome },
};
