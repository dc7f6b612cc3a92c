// A resident's certificates, and the request form.
/** @import { Child } from '../../parts.js' */
/** @import { Certificate } from './parts.js' */
/** @import { Entry } from './wallet.js' */
import { newHolderKey } from '../check/format/es256.js';
import {
  buttons,
  card,
  codeBlock,
  confirmation,
  disclosure,
  download,
  el,
  form,
  formatIsoDay,
  inputField,
  isUnreachable,
  keepsStorage,
  linkButton,
  note,
  pathInRole,
  quickly,
  redraw,
  row,
  selectField,
} from '../kit/kit.js';
import { certificateFacts, isGood, standingBadge, worded } from './parts.js';
import { t } from './texts.js';
import { allEntries, ask, forget, offeredKinds, update } from './wallet.js';

const MAX_NAME_LENGTH = 100;

/** @returns {Promise<Child>} */
export async function drawMine() {
  const entries = await Promise.all((await allEntries()).map(withAnswer));
  return [
    entries.length === 0 && el('p.lead', t('mine.lead')),
    entries.map((entry) => (entry.certificate ? certificateCard(entry, entry.certificate) : requestCard(entry))),
    row(linkButton(pathInRole('ask'), t('ask.title'), { primary: entries.length === 0 })),
  ];
}

/**
 * Only pending requests are refreshed automatically.
 * @param {Entry} entry
 */
async function withAnswer(entry) {
  if (entry.outcome !== 'WAITING') {
    return entry;
  }
  try {
    return await quickly(update(entry));
  } catch (error) {
    return isUnreachable(error) ? entry : Promise.reject(error);
  }
}

/** @param {Entry} entry */
async function remove(entry) {
  await forget(entry);
  await redraw(t('mine.isRemoved'));
}

/** @param {Entry} entry */
function requestCard(entry) {
  const { title, outcome, code, privateKey } = entry;
  if (outcome !== 'WAITING') {
    const news = outcome === 'PRINTED' ? note('good', t('mine.printed')) : note('warn', t('mine.ended'));
    return card(worded(title), news, buttons({ label: t('mine.remove'), run: () => remove(entry) }));
  }
  const next = privateKey ? [el('p', t('mine.comeToCounter')), codeBlock(code)] : el('p', t('mine.waitsForPost'));
  const lookAgain = () => update(entry).then(() => redraw());
  return card(worded(title), next, buttons({ label: t('mine.lookAgain'), run: lookAgain }));
}

/**
 * @param {Entry} entry
 * @param {Certificate} certificate
 */
function certificateCard(entry, certificate) {
  const { line, sdJwt } = certificate;
  const standing = Date.parse(line.validUntil) <= Date.now() ? 'EXPIRED' : line.standing;
  const refresh = async () => {
    await update(entry);
    await redraw(t('mine.isUpdated'));
  };
  const more = disclosure(
    t('mine.more'),
    el('p', t('mine.updateExplained')),
    buttons({ label: t('mine.update'), run: refresh }),
    el('p', t('mine.walletExplained')),
    buttons({ label: t('mine.forWallet'), run: () => download('certificate.sd-jwt', sdJwt) }),
  );
  const removal = form(confirmation(t('mine.removeForGood')), { label: t('mine.remove'), run: () => remove(entry) });
  const show = linkButton(pathInRole('show', { id: entry.id }), t('mine.show'), { primary: true });
  return card(
    worded(line.title),
    isGood(standing) ? row(show) : el('p', standingBadge(standing)),
    certificateFacts(certificate),
    more,
    disclosure(t('mine.removeIt'), removal),
  );
}

/** @returns {Promise<Child>} */
export async function drawAsk() {
  const kinds = await offeredKinds();
  if (kinds.length === 0) {
    return note('warn', t('kinds.none'));
  }
  const fields = [
    selectField(t('request.kind'), 'kind', Object.fromEntries(kinds.map(({ title }, index) => [index, worded(title)]))),
    inputField(t('ask.name'), 'name', { maxlength: MAX_NAME_LENGTH, autocomplete: 'name' }),
    inputField(t('request.born'), 'born', { type: 'date', max: formatIsoDay(Date.now()), autocomplete: 'bday' }),
    selectField(t('ask.how'), 'how', { phone: t('ask.onPhone'), paper: t('ask.byPost') }),
    el('p.soft', t('ask.privacy')),
    !(await keepsStorage()) && note('warn', t('ask.mayForget')),
  ];
  /** @param {Record<string, string>} values */
  const run = async ({ kind, name, born, how }) => {
    await ask(kinds[Number(kind)], { name, born }, how === 'phone' ? await newHolderKey() : undefined);
    await redraw(t('ask.done'), 'papers');
  };
  return card(null, form(fields, { label: t('ask.send'), run }));
}
