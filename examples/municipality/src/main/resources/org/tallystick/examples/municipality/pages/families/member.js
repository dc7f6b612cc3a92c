// The card of a child or an adult on a family's screen.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme } from '../common/town.js' */
/** @import { Family, Member } from './places.js' */
import { card, disclosure, el, form, formatDay, inputField, row, saveAndRedraw, selectField } from '../kit/kit.js';
import { parseQuantity } from './parts.js';
import { memberParts } from './places.js';
import { rightPart } from './right.js';
import { t } from './texts.js';

/**
 * @param {Family} family
 * @param {Member} member
 * @param {ListedScheme[]} schemes
 * @returns {Promise<Child>}
 */
export async function memberCard(family, member, schemes) {
  const open = schemes.filter(
    ({ scheme, hasEnded }) => !hasEnded && member.rights.every((right) => right.scheme.name !== scheme.name),
  );
  return card(
    member.name,
    el('p.soft', t(member.self ? 'member.adult' : 'member.child', { born: formatDay(member.born), bsn: member.bsn })),
    member.rights.map((right) => rightPart(right, schemes)),
    row(await Promise.all(memberParts.map(async (part) => part(family, member)))),
    open.length > 0 && disclosure(t('member.grant'), grantForm(family, member, open)),
    disclosure(t('member.move'), moveForm(family, member)),
  );
}

/**
 * @param {Family} family
 * @param {Member} member
 * @param {ListedScheme[]} schemes
 */
function grantForm({ id }, { bsn }, schemes) {
  const titles = Object.fromEntries(schemes.map(({ offer }, index) => [index, offer.title]));
  const fields = [
    selectField(t('common.scheme'), 'scheme', titles),
    inputField(t('member.otherAmount'), 'other', { required: false, type: 'number', step: 0.01, min: 0 }),
  ];
  /** @param {Record<string, string>} values */
  const run = (values) => {
    const { scheme, offer } = schemes[Number(values.scheme)];
    const amount = values.other ? parseQuantity(offer.amount.measure, values.other) : undefined;
    return saveAndRedraw('GrantRight', { id, bsn, scheme, amount });
  };
  return form(fields, { label: t('member.askGrant'), run });
}

/**
 * The roles that a member can have in a family.
 * @returns {Record<string, string>}
 */
export function placeOptions() {
  return { '': t('place.child'), FIRST: t('place.first'), SECOND: t('place.second') };
}

/**
 * @param {Family} family
 * @param {Member} member
 */
function moveForm({ id }, { bsn }) {
  const fields = [
    el('p', t('member.moveExplained')),
    inputField(t('member.moveTo'), 'to'),
    selectField(t('member.placeThere'), 'self', placeOptions()),
  ];
  return form(fields, {
    label: t('member.askMove'),
    run: ({ to, self }) => saveAndRedraw('MoveMember', { from: id, bsn, toClientNumber: to, self: self || undefined }),
  });
}
