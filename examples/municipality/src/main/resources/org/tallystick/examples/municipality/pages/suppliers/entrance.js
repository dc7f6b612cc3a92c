// Supplier sign-in. The key is derived from a printed code, which is not stored. Codes are never accepted from links,
// because a phishing link could make the supplier bill its work to an attacker's bank account.
/** @import { Child } from '../../parts.js' */
/** @import { Screen } from '../kit/router.js' */
/** @import { Supplier } from './standing.js' */
import { town } from '../common/town.js';
import {
  buttons,
  card,
  checkbox,
  clientFor,
  codeBlock,
  codeField,
  connectWith,
  disclosure,
  el,
  ensure,
  forgetKey,
  form,
  keyOfCode,
  newCode,
  note,
  ownKey,
  read,
  redraw,
  refuse,
  replaceKey,
  showForPrinting,
  ticket,
  write,
} from '../kit/kit.js';
import { particularsFacts, particularsFields, typedParticulars } from '../parties/particulars.js';
import { t } from './texts.js';

const KEY_NAME = 'supplier';

/** As `SupplierOperations.CODE_KIND`. */
const CODE_KIND = 'V';

/** @type {Supplier | null} */
let supplier = null;

/**
 * @param {string} [code] of the address; a link never replaces the key of a supplier that this browser has
 * @returns {Promise<void>}
 */
export async function start(code) {
  await connectWith(await ownKey(KEY_NAME));
  if (code && !(await read('MySupplier'))) {
    await connectWithCode(code);
  }
}

/** @returns {Promise<Screen | undefined>} the screen of a visitor who is not admitted */
export async function gate() {
  /** @type {Supplier | null} */
  const loaded = await read('MySupplier');
  supplier = loaded;
  if (loaded?.standing === 'WAITING') {
    return { title: t('entrance.yours'), draw: () => drawWaiting(loaded) };
  }
  const isAdmitted = loaded?.standing === 'ADMITTED' || loaded?.standing === 'SUSPENDED';
  return isAdmitted ? undefined : { title: t('entrance.title'), draw: () => drawEntrance(loaded) };
}

/** @returns {string | undefined} */
export function name() {
  return supplier?.particulars.name;
}

/** @returns {Supplier} as `gate` last loaded it */
export function currentSupplier() {
  return supplier ?? refuse('NotAllowed');
}

/**
 * Removes the key from this browser.
 * @returns {Promise<void>}
 */
export async function signOut() {
  await forgetKey(KEY_NAME);
  await start();
  await redraw(null, 'supplier');
}

/** @param {string} code */
async function connectWithCode(code) {
  await connectWith(await replaceKey(KEY_NAME, (options) => keyOfCode(code, '', options)));
}

/**
 * @param {Supplier | null} ended a registration that was turned down, or a code that was replaced
 * @returns {Child}
 */
function drawEntrance(ended) {
  const news = ended?.standing === 'REPLACED' ? t('entrance.replaced') : t('entrance.turnedDown');
  return [
    ended && note('warn', news),
    el('p.lead', t('entrance.lead', { client: town.name })),
    el('div.halves', card(t('entrance.known'), codeForm()), card(t('entrance.new'), registrationForm())),
  ];
}

/** @param {Supplier} waiting */
function drawWaiting({ particulars }) {
  return card(
    null,
    el('p.lead', t('entrance.wait')),
    particularsFacts(particulars),
    buttons({ label: t('entrance.lookAgain'), run: () => redraw() }, { label: t('own.signOut'), run: signOut }),
  );
}

function registrationForm() {
  const code = newCode(CODE_KIND);
  const fields = [
    particularsFields(),
    el('p.soft', t('entrance.privacy')),
    note('warn', t('entrance.keepCode'), codeBlock(code)),
    checkbox(t('entrance.codeNoted'), 'noted', { required: true }),
  ];
  const print = () => showForPrinting(ticket(town.name, el('p', t('entrance.keepCode')), codeBlock(code)));
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    await connectWithCode(code);
    await write('RegisterSupplier', { particulars: typedParticulars(values) });
    await redraw([t('entrance.registered'), buttons({ label: t('entrance.printCode'), run: print })]);
  };
  return form(fields, { label: t('entrance.register'), run });
}

function codeForm() {
  /** @param {Record<string, string>} values */
  const run = async ({ code }) => {
    ensure(await read('MySupplier', {}, await clientFor(await keyOfCode(code))), 'UnknownSupplierCode');
    await connectWithCode(code);
    await redraw();
  };
  return [
    form(codeField(t('entrance.code'), 'code'), { label: t('entrance.open'), run }),
    disclosure(t('entrance.lost'), el('p', t('entrance.lostStop')), el('p', t('entrance.lostAgain'))),
  ];
}
