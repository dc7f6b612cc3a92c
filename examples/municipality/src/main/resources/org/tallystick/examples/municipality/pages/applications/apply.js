// A signed-in resident sees what her household may get, and applies. An error leaves the form as it is.
/** @import { Child } from '../../parts.js' */
/** @import { Client } from '../../tallystick.js' */
/** @import { Address } from '../common/town.js' */
/** @import { BenefitApplication, Income, Outcome } from './types.js' */
import { addressText } from '../common/words.js';
import {
  card,
  checkbox,
  el,
  facts,
  form,
  formatList,
  inputField,
  linkButton,
  note,
  read,
  redraw,
  row,
  showStep,
  write,
} from '../kit/kit.js';
import { residentClient, residentSignInCard } from '../kit/resident.js';
import { holdsCredit, requestPhone } from '../holder/phone.js';
import { byScheme, outcomeList, schemeRule } from './decision.js';
import {
  evidencePicker,
  incomeFields,
  invalidateOnEdit,
  optionalText,
  tickedSchemes,
  typedIncome,
  unlessEdited,
} from './fields.js';
import { t } from './texts.js';

/**
 * As `ApplicationOperations.Prospects`.
 * @typedef {object} Prospects
 * @property {string} name
 * @property {Address} address
 * @property {boolean} hasPartner
 * @property {string[]} children
 * @property {number} [incomePercent]
 * @property {Outcome[]} outcomes
 */

/** @returns {Promise<Child>} */
export async function drawApply() {
  const client = await residentClient();
  if (!client) {
    return [residentSignInCard(), el('p', t('apply.onPaper'))];
  }
  /** @type {BenefitApplication[]} */
  const earlier = await read('MyApplications', {}, client);
  if (earlier.some(({ status }) => status === 'UNDER_REVIEW')) {
    return [note('warn', t('reason.AlreadyApplied')), row(linkButton('resident/messages', t('own.see')))];
  }
  /** @type {Prospects} */
  const { name, address, hasPartner, children } = await read('MyProspects', {}, client);
  const result = el('div');
  const request = requestForm(client);
  /** @param {Record<string, string>} values */
  const calculate = async (values) => {
    const income = typedIncome(values);
    showStep(result, request(income, await unlessEdited(incomeForm, read('MyProspects', { income }, client))));
  };
  /** @type {HTMLElement} */
  const incomeForm = form(incomeFields({ hasPartner }), { label: t('apply.calculate'), run: calculate });
  invalidateOnEdit(incomeForm, result);
  const household = facts(
    [t('apply.you'), name],
    [t('apply.address'), addressText(address)],
    [t('apply.children'), children.length > 0 ? formatList(children) : undefined],
  );
  return [
    card(t('apply.household'), household, el('p.soft', t('apply.fromRegister'))),
    card(t('apply.income'), incomeForm),
    result,
  ];
}

/**
 * The fields are created once, so that a new calculation keeps what has been entered.
 * @param {Client} client
 * @returns {(income: Income, prospects: Prospects) => Child}
 */
function requestForm(client) {
  const picker = evidencePicker();
  const iban = inputField([t('apply.iban'), el('small', t('apply.ibanHint'))], 'iban', { required: false });
  const rest = [
    el('h3', t('evidence.title')),
    el('p', t('apply.evidenceHint')),
    picker.element,
    optionalText(t('apply.remark'), 'remark'),
    el(
      'div.declarations',
      !holdsCredit() && checkbox(t('apply.ownPhone'), 'phone'),
      checkbox(t('apply.wantsPaper'), 'paper'),
      checkbox(t('apply.truthful'), 'truthful', { required: true }),
    ),
  ];
  return (income, { incomePercent: percent = 0, outcomes }) => {
    if (outcomes.length === 0) {
      return note('warn', t('apply.noSchemes'));
    }
    /** @param {Record<string, string>} values */
    const run = async (values) => {
      const application = {
        schemes: tickedSchemes(values),
        income,
        iban: values.iban ?? '',
        remark: values.remark,
        wantsPaper: 'paper' in values,
      };
      await picker.send(async (evidence) => {
        if ('phone' in values) {
          await requestPhone();
        }
        await write('ApplyForBenefits', { form: { ...application, evidence } }, { client });
      });
      await redraw(t('apply.received'), 'resident/messages');
    };
    const isReimbursed = outcomes.some(({ offer }) => ['BILLS', 'ON_REQUEST'].includes(offer.form));
    return card(
      t('apply.result'),
      el('p', t('apply.estimate', { cents: income.monthlyCents, percent })),
      !outcomes.some(({ amount }) => amount) && note('warn', t('apply.nothing')),
      form([byScheme(outcomes).map(schemeChoice), isReimbursed && iban, rest], { label: t('apply.send'), run }),
    );
  };
}

/**
 * @param {Outcome[]} outcomes of one scheme
 * @param {number} index
 */
function schemeChoice(outcomes, index) {
  const { scheme, offer } = outcomes[0];
  const choice = { value: scheme.name, checked: outcomes.some(({ amount }) => amount) };
  return el(
    'div.scheme-choice',
    checkbox(t('apply.choose', { title: offer.title }), `scheme-${index}`, choice),
    schemeRule(outcomes[0]),
    outcomeList(outcomes),
  );
}
