// Builds an agreement's articles and clauses, which include every signed value and text. Does not use the DOM.
/** @import { formatsIn } from '../kit/formats.js' */
/** @import { t } from './texts.js' */
/** @import { CheckedTerms, Codes, Limits, SigningParty, Terms } from './types.js' */

/**
 * Text written by a party is never embedded in a standard clause, so that it cannot pose as one.
 * @typedef {object} Clause
 * @property {string} key the same in each version
 * @property {string} text
 * @property {string} [name] of a line in a list, whose `text` is its value
 * @property {boolean} [isQuote] whether a party wrote all of `text`
 */

/** @typedef {{title: string, clauses: Clause[]}} Article */
/** @typedef {{t: ReturnType<typeof t.in>, formats: ReturnType<typeof formatsIn>}} Language */
/** @typedef {(Clause | false | '' | undefined)[]} Clauses those that do not apply are left out */
/** @typedef {(view: CheckedTerms, language: Language) => Clauses} Writer */

const BASIS_POINTS = 10_000n;

/**
 * @param {string} decimal a number with at most two decimal places
 * @returns {number}
 */
export function hundredths(decimal) {
  return Math.round(Number(decimal) * 100);
}

/**
 * A party's display name.
 * @param {SigningParty} signing
 * @returns {string}
 */
export function nameOf({ party, particulars }) {
  return particulars?.name ?? party.name;
}

/**
 * Computes a rate's price in a given year as the contract does: each increase is rounded to whole cents.
 * @param {string} rate
 * @param {Terms['indexing']} indexing
 * @param {number} year
 * @returns {string} cents
 */
export function priceIn(rate, { percent, baseYear }, year) {
  let price = BigInt(hundredths(rate));
  for (let passed = baseYear; passed < year; passed++) {
    price = (price * (BASIS_POINTS + BigInt(hundredths(percent))) + BASIS_POINTS / 2n) / BASIS_POINTS;
  }
  return String(price);
}

/** @type {Writer} */
function parties(view, { t }) {
  /** @type {(key: 'client' | 'supplier' | 'leaving', signing: SigningParty) => Clause} */
  const line = (key, { party, particulars: known }) => {
    const number = known && `${t(`text.register.${known.kind}`)} ${known.number}`;
    const details = known ? [known.name, known.street, `${known.postcode} ${known.city}`, number] : [party.name];
    return { key, name: t(`text.side.${key}`), text: details.join('\n') };
  };
  const [client, supplier, leaving] = view.parties;
  return [
    { key: 'between', text: t('text.between') },
    line('client', client),
    line('supplier', supplier),
    leaving && { key: 'transfer', text: t('text.transfer') },
    leaving && line('leaving', leaving),
  ];
}

/** @type {Writer} */
function subject({ wording }, { t }) {
  const paragraphs = wording.description.split('\n').filter(Boolean);
  return [
    { key: 'work', text: t('text.work') },
    { key: 'title', text: wording.title, isQuote: true },
    ...paragraphs.map((text, index) => ({ key: `paragraph${index}`, text, isQuote: true })),
    { key: 'precedence', text: t('text.precedence') },
  ];
}

/** @type {Writer} */
function term({ terms: { firstDay, lastDay, noticeDays } }, { t }) {
  return [
    { key: 'days', text: t('text.days', { firstDay, lastDay }) },
    { key: 'notice', text: t('text.notice', { count: noticeDays }) },
  ];
}

/** @type {Writer} */
function prices({ terms, wording }, { t, formats: { formatMoney, formatNumber } }) {
  const { indexing, rates, milestones } = terms;
  const isIndexed = hundredths(indexing.percent) > 0;
  const [first, last] = [terms.firstDay, terms.lastDay].map((day) => Number(day.slice(0, 4)));
  const years = Array.from({ length: last - first + 1 }, (_, passed) => first + passed);
  const rateLines = wording.rates.map(({ name, unit }, index) => {
    /** @param {number} year */
    const inYear = (year) => t('text.inYear', { year, price: priceIn(rates[index], indexing, year) });
    const price = isIndexed ? years.map(inYear).join('; ') : formatMoney(hundredths(rates[index]));
    return { key: `rate${index}`, name, text: `${t(`text.per.${unit}`)}: ${price}` };
  });
  const rise = { percent: formatNumber(Number(indexing.percent)), year: indexing.baseYear };
  return [
    rates.length > 0 && { key: 'rates', text: t('text.rates') },
    ...rateLines,
    rates.length > 0 && { key: 'indexing', text: isIndexed ? t('text.indexing', rise) : t('text.noIndexing') },
    milestones.length > 0 && { key: 'milestones', text: t('text.milestones') },
    ...wording.milestones.map((name, index) => ({
      key: `milestone${index}`,
      name,
      text: formatMoney(milestones[index]),
    })),
    { key: 'maximum', text: t('text.maximum', { maximum: terms.maximum }) },
  ];
}

/** @type {Writer} */
function vat({ terms, wording: { exemption } }, { t, formats }) {
  const percent = formats.formatNumber(Number(terms.vat.percent));
  return [
    { key: 'category', text: t(`text.vat.${terms.vat.category}`, { percent }) },
    exemption && { key: 'reason', name: t('text.reason'), text: exemption },
  ];
}

/** @type {Writer} */
function statements({ terms }, { t }) {
  const care = t('text.care', { count: terms.minCases });
  return [
    { key: 'cycle', text: t(`text.cycle.${terms.cycle}`) },
    terms.minCases > 0 && { key: 'care', text: care },
    { key: 'answer', text: t('text.answer') },
    { key: 'cutOff', text: t('text.cutOff', { count: terms.cutOffDays }) },
  ];
}

/** @type {Writer} */
function mandates({ terms }, { t }) {
  /** @type {(side: 'client' | 'supplier', limits: Limits) => Clause[]} */
  const lines = (side, limits) =>
    /** @type {const} */ (['budgetHolder', 'manager']).map((role) => ({
      key: side + role,
      name: t(`text.mandate.${role}`, { side: t(`text.of.${side}`) }),
      text: Number(limits[role]) > 0 ? t('text.upTo', { amount: limits[role] }) : t('text.noMandate'),
    }));
  const isOutside = terms.supplier.name.includes('/');
  return [
    { key: 'mandates', text: t('text.mandates') },
    ...lines('client', terms.clientMandates),
    ...(isOutside ? [] : lines('supplier', terms.supplierMandates)),
    { key: 'twoPersons', text: isOutside ? t('text.outsideSigns') : t('text.twoPersons') },
  ];
}

/** @type {Writer} */
function silence({ terms: { silence: agreed } }, { t }) {
  if (agreed.days === 0) {
    return [{ key: 'silence', text: t('text.noSilence') }];
  }
  return [
    { key: 'silence', text: t('text.silence', { count: agreed.days }) },
    { key: 'silenceLimit', text: t('text.silenceLimit', { maximum: agreed.maximum }) },
  ];
}

/** @type {Writer} */
function invoices({ terms, wording }, { t }) {
  /** @type {(side: 'client' | 'supplier', codes: Codes) => Clauses} */
  const lines = (side, codes) =>
    /** @type {const} */ (['account', 'costCentre']).map((code) => {
      const name = t(`text.code.${code}`, { side: t(`text.of.${side}`) });
      return codes[code] !== '' && { key: side + code, name, text: codes[code] };
    });
  const codes = [
    wording.routing !== '' && { key: 'routing', name: t('text.routing'), text: wording.routing },
    ...lines('client', wording.client),
    ...lines('supplier', wording.supplier),
  ];
  return [
    { key: 'billing', text: terms.billAtOnce ? t('text.billAtOnce') : t('text.billAfter') },
    { key: 'payment', text: t('text.payment', { count: terms.paymentDays }) },
    { key: 'credit', text: t('text.credit') },
    codes.some(Boolean) && { key: 'codes', text: t('text.codes') },
    ...codes,
  ];
}

/** @type {Writer} */
function changes(_, { t }) {
  return [
    { key: 'amendment', text: t('text.amendment') },
    { key: 'mayTransfer', text: t('text.mayTransfer') },
  ];
}

const WRITERS = { parties, subject, term, prices, vat, statements, mandates, silence, invoices, changes };

/**
 * @param {CheckedTerms} view
 * @param {Language} language
 * @returns {Article[]} the same articles for all terms, so that their numbers are the same in each version
 */
export function articlesOf(view, language) {
  const keys = /** @type {(keyof typeof WRITERS)[]} */ (Object.keys(WRITERS));
  return keys.map((key) => ({
    title: language.t(`article.${key}`),
    clauses: WRITERS[key](view, language).flatMap((clause) => clause || []),
  }));
}

/**
 * The clauses in which two texts differ.
 * @param {Article[]} before
 * @param {Article[]} after
 * @returns {{number: number, before?: Clause, after?: Clause}[]} with the number of the article
 */
export function changedClauses(before, after) {
  return after.flatMap(({ clauses }, index) => {
    const [old, next] = [before[index].clauses, clauses].map((all) => new Map(all.map((each) => [each.key, each])));
    return [...new Set([...next.keys(), ...old.keys()])]
      .map((key) => ({ number: index + 1, before: old.get(key), after: next.get(key) }))
      .filter((pair) => pair.before?.text !== pair.after?.text || pair.before?.name !== pair.after?.name);
  });
}
