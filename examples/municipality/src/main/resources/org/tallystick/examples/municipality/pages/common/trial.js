// The user switcher for demo mode, in which one visitor acts as the staff of all organisations.
import { el } from '../kit/kit.js';
import { staffSignIn } from '../kit/sign-in.js';
import { listDemoUsers, demoSignInLink } from '../kit/sign-in/demo-users.js';
import { t } from './texts.js';
import { town } from './town.js';

/** The pages for each staff role. */
const PAGES = {
  'benefits-officer': 'office',
  'certificate-officer': 'desk',
  'poll-officer': 'polls',
  'budget-holder': 'contracts',
  manager: 'contracts',
  'team-lead': 'contracts',
  'care-office': 'care',
  carer: 'carer',
  midwife: 'midwife',
};

const OFFICERS_PAGES = ['office', 'desk', 'polls'];

const WIDE_SCREEN = '(min-width: 40rem)';

/** @type {ReturnType<typeof listDemoUsers> | undefined} */
let persons;

/**
 * The next user stays on the same screen if it is available to them.
 * @param {string} pages
 * @param {string} roleId
 */
function nextAddress(pages, roleId) {
  return pages === roleId ? location.hash : `#/${pages}`;
}

/**
 * Officers are not involved in agreements, so they are listed only on their own pages.
 * @param {HTMLElement} line
 * @param {string} roleId
 */
async function addColleagues(line, roleId) {
  persons ??= listDemoUsers().catch(() => []);
  const signedIn = await staffSignIn();
  for (const { name, groups } of await persons) {
    const role = /** @type {keyof typeof PAGES} */ (groups[0]);
    if (OFFICERS_PAGES.includes(PAGES[role]) && !OFFICERS_PAGES.includes(roleId)) {
      continue;
    }
    const href = demoSignInLink(name, nextAddress(PAGES[role], roleId));
    const isCurrent = name === signedIn?.name && 'true';
    line.append(el('a', { href, 'aria-current': isCurrent }, name, ' ', el('small', t(`trial.${role}`))));
  }
}

/** @param {string} roleId */
function otherOrganisations(roleId) {
  // Orders and similar items belong to one organisation; only an agreement and its periods are shared by both.
  const back = /^#\/contracts\/(agreement|period)\?/.test(location.hash)
    ? nextAddress('contracts', roleId)
    : '#/contracts';
  return town.region
    .filter(({ gateway }) => gateway !== location.origin)
    .map(({ name, gateway }) => el('a', { href: demoSignInLink('budget-holder', back, `${gateway}/app/`) }, name));
}

/**
 * @param {string} roleId
 * @returns {HTMLElement | false} nothing outside a trial of several organisations, or on pages that are not for staff
 */
export function trialBar(roleId) {
  if (town.region.length === 0 || !Object.values(PAGES).includes(roleId)) {
    return false;
  }
  const colleagues = el('p', el('span', t('trial.here')));
  addColleagues(colleagues, roleId);
  const others = el('p', el('span', t('trial.elsewhere')), otherOrganisations(roleId));
  const isOpen = matchMedia(WIDE_SCREEN).matches;
  return el('details.trial', { open: isOpen }, el('summary', t('trial.title')), colleagues, others);
}
