// Loads a carer's data from the server, falling back to the phone's offline cache.
/** @import { KnownFamily } from './carer-store.js' */
/** @import { CaseView } from './types.js' */
import { isUnreachable, quickly, read, session, sharedSignIn, storageKey, write } from '../kit/kit.js';
import { staffSignIn } from '../kit/sign-in.js';
import { recallFamilies, rememberFamilies, visitOutbox } from './carer-store.js';
import { step } from './case-forms.js';

/** @type {Map<string, ReturnType<typeof visitOutbox>>} by person */
const outboxes = new Map();

const familiesKey = () => storageKey('care families');

/** @returns {Promise<boolean>} whether the page's key is that of a sign-in that has not ended */
export async function isSignedIn() {
  const staff = await staffSignIn();
  return staff !== undefined && staff.account === session.client?.account;
}

/** @returns {ReturnType<typeof visitOutbox>} that of the person who has signed in last */
export function outbox() {
  const person = sharedSignIn()?.person ?? '';
  let found = outboxes.get(person);
  if (!found) {
    found = visitOutbox(localStorage, storageKey(`${person} visit `), async ({ family, visit }) => {
      if (!(await isSignedIn()) || sharedSignIn()?.person !== person) {
        throw new Error('the sign-in has ended');
      }
      return write('ChangeCare', { id: family, steps: [step('EnterVisit', visit)] });
    });
    outboxes.set(person, found);
  }
  return found;
}

/** @returns {KnownFamily[]} */
export function knownFamilies() {
  return recallFamilies(localStorage, familiesKey(), sharedSignIn()?.person, Date.now());
}

/** @returns {Promise<CaseView[] | undefined>} undefined without connection, or after the sign-in has ended */
export async function freshCases() {
  const person = sharedSignIn()?.person;
  if (!person || !(await isSignedIn())) {
    return undefined;
  }
  try {
    const asked = read('MyCareCases');
    /** @type {CaseView[]} */
    const cases = await (knownFamilies().length > 0 ? quickly(asked) : asked);
    rememberFamilies(localStorage, familiesKey(), person, cases, Date.now());
    return cases;
  } catch (error) {
    if (isUnreachable(error)) {
      return undefined;
    }
    localStorage.removeItem(familiesKey());
    throw error;
  }
}
