// Printing letters, cards and coupons. On paper, town.css hides everything with the class `screen`.
/** @import { Content } from '../types.js' */
import { el } from '../../parts.js';
import { redraw } from '../router.js';
import { find, showStep } from '../common/widgets.js';
import { t } from '../texts/texts.js';

/**
 * The button that prints the page.
 * @param {Content} beside a further button or link
 * @returns {HTMLElement}
 */
export function printBar(beside) {
  return el('div.row.screen', el('button.primary', { onclick: () => print() }, t('printing.print')), beside);
}

/**
 * Shows something to print in place of the present screen. It has no address, since it holds secret codes.
 * @param {...Content} paper
 */
export function showForPrinting(...paper) {
  const back = el('button', { onclick: () => redraw() }, t('printing.back'));
  showStep(find(document, 'main'), el('h1', t('printing.title')), printBar(back), paper);
}
