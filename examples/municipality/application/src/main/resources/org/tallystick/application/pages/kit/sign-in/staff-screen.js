// An organisation's staff, with their devices and sessions, and user lockout.
import { badge, card, el, short } from '../../../parts.js';
import { buttons, confirmation, form, inputField } from '../forms.js';
import { formatMoment } from '../formats.js';
import { read } from '../operations.js';
import { saveAndRedraw } from '../router.js';
import { dataTable, timeColumn } from '../tables.js';
import { explain } from '../errors.js';
import { showStep } from '../widgets.js';
import { deviceSection, deviceSummary, ownDeviceCard } from './device-screen.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */

/**
 * @typedef {object} StaffMember
 * @property {{person: string, name: string}} staff
 * @property {string} since
 * @property {string[]} roles
 * @property {string} [shutOutUntil]
 * @property {import('./device-screen.js').Device[]} devices
 */

/** @typedef {{key: string, role: string, at: string, until?: string, revokedAt?: string}} PastSignIn */

const SHUT_OUT_DAYS = { type: 'number', min: 1, max: 366, value: 30 };

/** @param {StaffMember} member */
function nameOf({ staff }) {
  return staff.name || t('staff.nameless', { person: staff.person.slice(0, 8) });
}

/** @param {StaffMember} member */
function standing({ roles, shutOutUntil }) {
  if (shutOutUntil) {
    return badge('bad', t('staff.shutOutUntil', { time: formatMoment(shutOutUntil) }));
  }
  return roles.length > 0 ? badge('good', t('staff.signedInAs', { roles: roles.join(', ') })) : t('staff.signedOut');
}

/** @param {PastSignIn} signIn */
function endOf({ until, revokedAt }) {
  if (revokedAt) {
    return t('staff.revokedAt', { time: formatMoment(revokedAt) });
  }
  return until ? formatMoment(until) : t('staff.noEnd');
}

/** @param {StaffMember} member */
function measures({ staff: { person }, shutOutUntil }) {
  if (shutOutUntil) {
    return buttons({ label: t('staff.letBackIn'), run: () => saveAndRedraw('LetBackIn', { person }) });
  }
  const fields = [inputField(t('staff.days'), 'days', SHUT_OUT_DAYS), confirmation(t('staff.sure'))];
  return [
    el('h3', t('staff.shutOut')),
    el('p', t('staff.shutOutHint')),
    form(fields, { label: t('staff.shutOut'), run: ({ days }) => saveAndRedraw('ShutOut', { person, days: +days }) }),
  ];
}

/**
 * @param {StaffMember} member
 * @param {boolean} ofAudited
 */
async function memberCard(member, ofAudited) {
  /** @type {PastSignIn[]} */
  const rows = await read('ListSignIns', { ofAudited, person: member.staff.person });
  const signIns = dataTable({
    name: t('staff.signIns'),
    rows,
    columns: [
      timeColumn(t('staff.from'), (signIn) => signIn.at),
      { title: t('staff.until'), value: (signIn) => signIn.revokedAt ?? signIn.until ?? '', show: endOf },
      { title: t('staff.role'), value: (signIn) => signIn.role },
      { title: t('staff.key'), value: (signIn) => signIn.key, show: (signIn) => short(signIn.key) },
    ],
  });
  const devices = deviceSection(member, nameOf(member), !ofAudited);
  return card(nameOf(member), devices, el('h3', t('staff.signIns')), signIns, !ofAudited && measures(member));
}

/**
 * The content of a screen that lists staff.
 * @param {{ofAudited?: boolean}} [options] at an auditor's node: the audited organisation's staff, without measures
 * @returns {Promise<Child>}
 */
export async function staffList({ ofAudited = false } = {}) {
  /** @type {StaffMember[]} */
  const rows = await read('ListStaff', { ofAudited });
  const details = el('div');
  /** @param {StaffMember} member */
  const opener = (member) => {
    const onclick = async () => showStep(details, await memberCard(member, ofAudited).catch(explain));
    return el('button', { onclick, 'aria-label': t('staff.openOf', { name: nameOf(member) }) }, t('staff.open'));
  };
  const members = dataTable({
    name: t('staff.title'),
    rows,
    columns: [
      { title: t('staff.name'), value: nameOf },
      { title: t('staff.now'), show: standing },
      { title: t('device.title'), show: deviceSummary },
      timeColumn(t('staff.since'), (member) => member.since),
      { title: t('staff.details'), show: opener },
    ],
  });
  return [!ofAudited && (await ownDeviceCard(rows)), card(null, members), details];
}
