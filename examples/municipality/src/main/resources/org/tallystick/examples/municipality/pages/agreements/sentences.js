// Shows an order's approver the full text, verified against the call that this browser decoded.
import { ensure, link, pathInRole, read } from '../kit/kit.js';
import { defineCallSentences } from '../kit/oversight.js';
import { hashOfTerms } from './commitment.js';
import { checked, checkedText } from './contract-text.js';
import { t } from './texts.js';

defineCallSentences({
  async 'agreement.ProposeTerms'({ agreement, version, terms }) {
    const change = await read('ShowTerms', { agreement, version, terms });
    const document = await checkedText(agreement, change, await hashOfTerms(terms));
    return { name: change.after.wording.title, what: t('call.propose'), document };
  },
  async 'agreement.SignTerms'({ agreement, version, hash }) {
    const change = await read('ShowTerms', { agreement, version });
    ensure(change.after.hash === hash, 'NoSuchProposal');
    const document = await checkedText(agreement, change, hash);
    return { name: change.after.wording.title, what: t('call.sign'), document };
  },
  async 'agreement.EndAgreement'({ agreement, lastDay }) {
    const { shown, row } = await read('ShowAgreement', { id: agreement });
    const { wording } = await checked(row && shown.after.version > row.version ? shown.before : shown.after);
    const what = [t('call.notice', { lastDay }), ' ', link(pathInRole('agreement', { id: agreement }), wording.title)];
    return { name: wording.title, what };
  },
});
