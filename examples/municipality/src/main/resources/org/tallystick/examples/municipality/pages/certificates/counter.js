// The service counter: pending requests, and the form for issuing a certificate.
/** @import { Child } from '../../parts.js' */
/** @import { Certificate, Field, Kind } from './parts.js' */
import {
  buttons,
  card,
  codeField,
  confirmation,
  dataTable,
  disclosure,
  el,
  facts,
  form,
  formatDay,
  inputField,
  link,
  linkButton,
  note,
  pathInRole,
  read,
  redraw,
  refuse,
  row,
  saveAndRedraw,
  selectField,
  timeColumn,
  write,
} from '../kit/kit.js';
import { listKeys } from './keys.js';
import { latestKinds, worded } from './parts.js';
import { t } from './texts.js';

/** @typedef {{id: string, kind: string, name: string, born: string, isForPhone: boolean, at: string}} Request */

const MAX_VALUE_LENGTH = 200;
const VALUE_PREFIX = 'value_';

/** @returns {Promise<Child>} */
export async function drawCounter() {
  /** @type {[Kind[], Request[], import('./keys.js').KeyList]} */
  const [kinds, requests, keys] = await Promise.all([latestKinds(), read('ListCertificateRequests'), listKeys()]);
  const canSign = keys.admitted.some(({ standing, isHeld }) => standing === 'SIGNING' && isHeld);
  const choices = kinds.map(({ name, title }) => linkButton(pathInRole('issue', { kind: name }), worded(title)));
  return [
    !canSign && note('warn', t('counter.noKey'), ' ', link(pathInRole('keys'), t('keys.title'))),
    kinds.length === 0 && note('warn', t('kinds.none'), ' ', link(pathInRole('kind'), t('kinds.new'))),
    card(t('counter.requests'), requestTable(requests, kinds), requests.length > 1 && turnDownAll(requests)),
    kinds.length > 0 && card(t('counter.onPaper'), row(choices)),
  ];
}

/**
 * @param {Request[]} rows
 * @param {Kind[]} kinds
 */
function requestTable(rows, kinds) {
  const titles = new Map(kinds.map(({ name, title }) => [name, worded(title)]));
  /** @type {import('../kit/kit.js').Column<Request>[]} */
  const columns = [
    {
      title: t('request.name'),
      value: ({ name }) => name,
      show: ({ id, name }) => link(pathInRole('request', { id }), name),
    },
    { title: t('request.kind'), value: ({ kind }) => titles.get(kind) ?? kind },
    { title: t('certificate.form'), value: ({ isForPhone }) => t(isForPhone ? 'form.phone' : 'form.paper') },
    timeColumn(t('request.at'), ({ at }) => at),
  ];
  return dataTable({ name: t('counter.requests'), columns, rows, empty: t('counter.noRequests') });
}

/** @param {Request[]} requests */
function turnDownAll(requests) {
  const run = () => saveAndRedraw('TurnDownCertificateRequests', { ids: requests.map(({ id }) => id) });
  const sure = confirmation(t('counter.allAreFalse', { count: requests.length }));
  return disclosure(t('counter.flooded'), form(sure, { label: t('counter.turnDownAll'), run }));
}

/** @param {string} name */
async function kindNamed(name) {
  return (await latestKinds()).find((kind) => kind.name === name) ?? refuse('NotFound');
}

/** @param {Field} field */
function valueField({ name, label, type }) {
  if (type === 'YES_NO') {
    const answers = { '': '', true: t('value.yes'), false: t('value.no') };
    return selectField(worded(label), VALUE_PREFIX + name, answers);
  }
  const attributes = { TEXT: { maxlength: MAX_VALUE_LENGTH }, DATE: { type: 'date' }, NUMBER: { type: 'number' } };
  return inputField(worded(label), VALUE_PREFIX + name, attributes[type]);
}

/**
 * Nothing is prefilled from a request: the values come from the town's registers.
 * @param {Kind} kind
 */
function valueFields({ fields, days }) {
  return [
    el('p.soft', t('issue.fromRegister')),
    fields.filter(({ age }) => !age).map(valueField),
    inputField(t('issue.days'), 'days', { type: 'number', min: 1, max: days, value: days }),
  ];
}

/**
 * @param {Kind} kind
 * @param {Record<string, string>} filledIn
 */
function certified({ name, fields }, filledIn) {
  const given = fields.filter(({ age }) => !age).map((field) => [field.name, filledIn[VALUE_PREFIX + field.name]]);
  return { kind: name, values: Object.fromEntries(given), days: Number(filledIn.days) };
}

/** @param {Certificate} certificate */
function showIssued({ line }) {
  return redraw(
    t(line.isForPhone ? 'issue.sentToPhone' : 'issue.printNow'),
    pathInRole('certificate', { id: line.id }),
  );
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawIssue(parameters) {
  const kind = await kindNamed(parameters.kind);
  /** @param {Record<string, string>} filledIn */
  const run = async (filledIn) => {
    const [issued] = await write('IssueCertificates', { certified: [certified(kind, filledIn)] });
    return showIssued(issued);
  };
  const fields = [valueFields(kind), confirmation(t('issue.sawIdentityCard'))];
  return card(worded(kind.title), form(fields, { label: t('issue.issue'), run }));
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawRequest({ id }) {
  /** @type {Request[]} */
  const waiting = await read('ListCertificateRequests');
  const request = waiting.find((candidate) => candidate.id === id) ?? refuse('NoCertificateRequest');
  const kind = await kindNamed(request.kind);
  const checks = request.isForPhone
    ? [codeField(t('request.code'), 'code'), confirmation(t('issue.sawIdentityCard'))]
    : confirmation(t('request.goesByPost'));
  /** @param {Record<string, string>} filledIn */
  const run = async (filledIn) => {
    const answer = { request: id, code: filledIn.code ?? '', certified: certified(kind, filledIn) };
    return showIssued(await write('AnswerCertificateRequest', answer));
  };
  const answerCard = card(worded(kind.title), form([valueFields(kind), checks], { label: t('issue.issue'), run }));
  return el('div.halves', claimCard(request), answerCard);
}

/** @param {Request} request */
function claimCard({ id, name, born, isForPhone }) {
  const run = () => saveAndRedraw('TurnDownCertificateRequests', { ids: [id] }, t('request.isTurnedDown'), 'desk');
  return card(
    t('request.claim'),
    facts([t('request.name'), name], [t('request.born'), formatDay(born)]),
    el('p', t(isForPhone ? 'request.forPhone' : 'request.forPaper')),
    buttons({ label: t('request.turnDown'), run }),
  );
}
