// Shows who must act next on an agreement, with the controls for that action.
/** @import { Child } from '../../parts.js' */
/** @import { ContractRecord } from '../../tallystick.js' */
/** @import { Summary } from '../kit/orders.js' */
/** @import { AgreementView } from './types.js' */
import {
  SECOND,
  buttons,
  card,
  confirmation,
  disclosure,
  el,
  form,
  formatList,
  link,
  linkButton,
  pathInRole,
  pause,
  read,
  redraw,
  row,
  session,
  signAndWrite,
  write,
} from '../kit/kit.js';
import { approveOrder, checkedCalls, rejectOrder } from '../kit/orders.js';
import { aboutKit } from '../kit/requests.js';
import { nameOf } from './articles.js';
import { hashOfTerms } from './commitment.js';
import { t } from './texts.js';

/** The operation that a member's budget holder invokes for each contract call. */
const OPERATIONS = { SignTerms: 'SignAgreement', DeclineTerms: 'DeclineAgreement', EndAgreement: 'GiveNotice' };

const ORDER_CHECKS = 100;
const BETWEEN_CHECKS = SECOND / 5;

/**
 * @param {AgreementView} view
 * @returns {boolean} whether the reader is an outside supplier, who signs alone
 */
export function isOutsider({ me }) {
  return me.name.includes('/');
}

/**
 * Performs an action for the user's party and re-renders.
 * @param {AgreementView} view
 * @param {keyof typeof OPERATIONS} name
 * @param {object} details the fields beside party and agreement
 * @returns {Promise<void>}
 */
export async function act(view, name, details) {
  const fields = { agreement: view.id, ...details };
  if (isOutsider(view)) {
    const word = { act: { _type: name, by: view.me, ...fields } };
    await signAndWrite('SendSupplierWord', { contract: 'agreement', statement: 'SupplierWord', fields: word });
  } else {
    await write(OPERATIONS[name], fields);
  }
  await redraw();
}

/**
 * @param {AgreementView} view
 * @param {boolean} isReadable whether the text is shown; only then can it be signed
 * @returns {Promise<Child>}
 */
export async function nextStep(view, isReadable) {
  const { turn, order, shown } = view;
  if (order) {
    return card(t('next.colleague'), await approval(view, order, isReadable));
  }
  if (turn === 'NONE') {
    return standingCard(view);
  }
  if (shown.after.state !== 'PROPOSED') {
    return card(t('next.amendmentWaits'), row(linkButton(pathInRole('agreement', { id: view.id }), t('next.toIt'))));
  }
  return turn === 'OWN_PARTY' ? signingCard(view, isReadable) : waitingCard(view);
}

/** @param {AgreementView} view */
function standingCard({ id, standing, row: agreed, me, shown }) {
  const isSupplier = shown.after.terms.supplier.name === me.name;
  const values = { firstDay: agreed?.firstDay ?? '', lastDay: agreed?.lastDay ?? '' };
  const hasWork = ['RUNNING', 'EXHAUSTED', 'ENDED'].includes(standing);
  const states = isSupplier && standing === 'RUNNING';
  return card(
    t(`standing.${standing}`),
    el('p', t(`now.${standing}`, values)),
    standing === 'RUNNING' && el('p', isSupplier ? t('next.youState') : t('next.supplierStates')),
    hasWork &&
      row(
        states && linkButton(pathInRole('new-statement', { agreement: id }), t('next.state'), { primary: true }),
        linkButton(pathInRole('statements', { agreement: id }), t('next.statements')),
        linkButton(pathInRole('invoices', { agreement: id }), t('next.invoices')),
      ),
  );
}

/**
 * @param {AgreementView} view
 * @param {boolean} isReadable
 */
function signingCard(view, isReadable) {
  if (!view.maySign) {
    return card(t('next.holderSigns'), el('p', t('next.onlyHolders')));
  }
  const { version, hash } = view.shown.after;
  const fields = [el('p', isOutsider(view) ? t('next.signAlone') : t('next.signFirst')), confirmation(t('next.read'))];
  return card(
    isReadable ? t('next.yourTurn') : t('next.cannotSign'),
    isReadable && form(fields, { label: t('next.sign'), run: () => act(view, 'SignTerms', { version, hash }) }),
    declining(view, t('next.decline')),
  );
}

/** @param {AgreementView} view */
function waitingCard(view) {
  const awaited = view.shown.after.parties.filter(({ consent }) => !consent);
  const isOutside = awaited.every(({ party }) => party.name.includes('/'));
  return card(
    t('next.waitsFor', { names: formatList(awaited.map(nameOf)) }),
    el('p', isOutside ? t('next.outsiderSigns') : t('next.othersSign')),
    view.maySign && declining(view, t('next.withdraw')),
  );
}

/**
 * @param {AgreementView} view
 * @param {string} label
 */
function declining(view, label) {
  const { version, hash } = view.shown.after;
  const run = () => act(view, 'DeclineTerms', { version, hash });
  return disclosure(t('next.notThis'), el('p', t('next.declineExplained')), buttons({ label, run }));
}

/**
 * @param {AgreementView} view
 * @param {Summary} order
 * @param {boolean} isReadable
 * @returns {Promise<Child>}
 */
async function approval(view, order, isReadable) {
  const { staff } = await aboutKit(session.client);
  const toOrder = el('p', link(pathInRole('order', { id: order.order }), t('next.toOrder')));
  const prepared = el('p', t('next.preparedBy', { name: order.preparer?.staff.name || t('next.aHolder') }));
  if (order.state !== 'PREPARED' || !view.maySign) {
    return [prepared, toOrder];
  }
  const reject = async () => {
    await rejectOrder(session.client, order);
    await redraw(t('next.rejected'), view.standing === 'DRAFT' ? pathInRole('agreements') : undefined);
  };
  const rejection = disclosure(t('next.notThis'), buttons({ label: t('next.reject'), run: reject }));
  if (order.preparer?.staff.person === staff?.person) {
    return [el('p', t('next.askColleague')), toOrder, rejection];
  }
  const calls = await checkedCalls(session.client, order);
  if (!isReadable || !(await signsWhatIsShown(calls.steps.flat(), view))) {
    return [prepared, toOrder];
  }
  const run = async () => {
    await approveOrder(session.client, order, calls);
    await redraw(null, (await succeeds(order)) ? undefined : pathInRole('order', { id: order.order }));
  };
  return [form([prepared, confirmation(t('next.read'))], { label: t('next.approve'), run }), rejection];
}

/**
 * Whether an order only proposes or signs the text shown on this screen.
 * @param {ContractRecord[]} calls that this browser has decoded
 * @param {AgreementView} view
 */
async function signsWhatIsShown(calls, { id, shown: { after } }) {
  const [{ contract, name, value }] = calls;
  if (calls.length !== 1 || contract !== 'agreement' || !['ProposeTerms', 'SignTerms'].includes(name)) {
    return false;
  }
  const hash = name === 'SignTerms' ? value.hash : await hashOfTerms(value.terms);
  return value.agreement === id && Number(value.version) === after.version && hash === after.hash;
}

/**
 * Waits a limited time for the service to execute an order.
 * @param {Summary} approved
 */
async function succeeds({ order }) {
  for (let checks = 0; checks < ORDER_CHECKS; checks++) {
    const { summary } = await read('ShowOrder', { order });
    if (summary.state !== 'APPROVED') {
      return summary.done === summary.steps;
    }
    await pause(BETWEEN_CHECKS);
  }
  return false;
}
