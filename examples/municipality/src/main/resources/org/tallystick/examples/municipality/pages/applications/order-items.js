// The row of an order that grants an application.
import { el, read } from '../kit/kit.js';
import { defineOrderItems } from '../kit/oversight.js';
import { t } from './texts.js';

defineOrderItems({
  'applications.applicant': ({ name, cents, percent, evidence }) => ({
    name,
    what: [t('item.applicant', { cents, percent }), el('small', t('item.notOwnFamily'))],
    evidence: evidence.map((/** @type {string} */ id) => () => read('ShowEvidence', { id })),
  }),
});
