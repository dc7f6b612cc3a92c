// The version history of a family's dossier, with each version's author and approver.
/** @import { Child } from '../../parts.js' */
/** @import { Summary } from '../kit/orders.js' */
/** @import { Family } from './places.js' */
import { el, formatMoment, lines, link, pathTo, read, wordsFor } from '../kit/kit.js';
import { versionChange } from '../kit/oversight.js';
import { lazyDisclosure } from './parts.js';
import { t } from './texts.js';

/** @typedef {{number: number, at: string, order?: Summary}} Version */

/**
 * @param {Family} family
 * @returns {Child}
 */
export function historyPart({ id }) {
  return lazyDisclosure(t('history.title'), async () => {
    /** @type {Version[]} */
    const versions = await read('FamilyHistory', { id });
    return [
      lines(versions.map((version) => versionLine(id, version))),
      el('p', link(pathTo('office/journal', { dossier: id }), t('history.journal'))),
    ];
  });
}

/**
 * @param {string} dossier
 * @param {Version} version
 */
function versionLine(dossier, { number, at, order }) {
  const signers = order && { preparer: order.preparer?.staff.name ?? '', approver: order.approver?.staff.name ?? '' };
  return [
    order && link(pathTo('office/order', { id: order.order }), wordsFor('orderKind', order.kind) ?? order.kind),
    el('small', formatMoment(order?.approver?.at ?? at), signers && [', ', t('history.by', signers)]),
    lazyDisclosure(t('history.change'), async () =>
      versionChange(await read('ShowChange', { dossier, version: number })),
    ),
  ];
}
