// Lets a governor check, upload and propose a jar, or compare it with on-chain code.
import { actionButton, output } from '../actions.js';
import { card, el, fill, link, note } from '../elements.js';
import { byteSize } from '../formats.js';
import { proposeAll } from '../forms.js';
import { findingsNote, jarFields, reviewOf } from '../releases.js';
import { isGovernor, session } from '../session.js';
import { phrase, t } from '../texts.js';

/** @import { Child } from '../elements.js' */
/** @import { PackageList, ReleaseReview } from '../releases.js' */
/** @import { AddressParameters, Screen } from '../router.js' */

/**
 * Uploads code in chunks, resuming an earlier attempt.
 * @param {PackageList['contracts'][number]} packaged
 * @param {number} partBytes
 * @param {HTMLElement} progress
 */
async function upload({ review, encoded = '' }, partBytes, progress) {
  const { client } = session;
  const { name, code } = review;
  const size = encoded.length / 2;
  /** @type {{code: string, size: number, received: number}[]} */
  const uploads = await client.query('registry', 'UploadsOf', { uploader: client.account });
  const begun = uploads.find((candidate) => candidate.code === code);
  for (let offset = begun?.received ?? 0; offset < size; offset += partBytes) {
    fill(progress, el('p.soft', phrase('release.uploading', { name, done: byteSize(offset), size: byteSize(size) })));
    const bytes = encoded.slice(2 * offset, 2 * (offset + partBytes));
    await client.call('registry', 'UploadPart', { code, size, offset, bytes });
  }
}

/**
 * @param {PackageList['contracts']} contracts
 * @param {number} partBytes
 */
function proposeButton(contracts, partBytes) {
  const result = output();
  const hours = el('input', { type: 'number', min: 0, max: 24, value: 24, required: true });
  const button = actionButton(t('release.propose'), result, async () => {
    for (const packaged of contracts) {
      await upload(packaged, partBytes, result);
    }
    const timing = hours.valueAsNumber === 24 ? {} : { gracePeriod: `PT${hours.valueAsNumber}H` };
    const calls = contracts.map(({ review: { name, version, code } }) => ({
      contract: 'registry',
      name: 'Release',
      value: { name, version, code, height: 0, ...timing },
    }));
    return [await proposeAll(calls), el('p', link('governance', t('release.toProposals')))];
  });
  const form = el('form', el('label', t('release.gracePeriod'), hours), el('div.row', button));
  return card(null, el('p', t('release.consent')), form, el('small', t('form.replaces')), result);
}

/** @param {ReleaseReview} review */
function isActive({ code }) {
  return session.versions?.active.some((version) => version.code === code) ?? false;
}

/**
 * @param {PackageList} packaged
 * @returns {Child}
 */
function packagedJar({ contracts, problems, partBytes }) {
  const changed = contracts.filter(({ review }) => !isActive(review));
  const isFit = problems.length === 0 && changed.every(({ review }) => review.problems.length === 0);
  return [
    problems.length > 0 && findingsNote(problems),
    contracts.map(({ review }) =>
      card(
        phrase('release.heading', { name: review.name, version: review.version }),
        isActive(review) ? el('p', t('release.active')) : reviewOf(review),
      ),
    ),
    isFit && changed.length > 0 && proposeButton(changed, partBytes),
  ];
}

/**
 * @param {string} title
 * @param {Child} introduction
 * @param {string} action
 * @param {(fields: ReturnType<typeof jarFields>) => Promise<Child>} work
 * @returns {Screen}
 */
function jarScreen(title, introduction, action, work) {
  if (!isGovernor()) {
    return { title, content: note('warn', phrase('release.needGovernor', { link: link('key', t('key.title')) })) };
  }
  const fields = jarFields();
  const button = actionButton(action, fields.result, () => work(fields));
  const form = el('form', { onchange: () => fill(fields.result) }, fields.node, el('div.row', button));
  return { title, content: [card(null, introduction, form), fields.result] };
}

/** @returns {Promise<Screen>} */
export async function releaseScreen() {
  const introduction = el('p', t('release.introduction'));
  return jarScreen(t('release.title'), introduction, t('release.check'), async (fields) =>
    packagedJar(await fields.package()),
  );
}

/**
 * @param {PackageList} packaged
 * @param {string} hash of the code on the ledger
 * @returns {Child}
 */
function comparison({ contracts: [own], problems }, hash) {
  if (!own) {
    return findingsNote(problems, t('release.notCompared'));
  }
  return own.review.code === hash
    ? note('good', el('strong', t('release.same')))
    : findingsNote(own.differences ?? [], t('release.different'));
}

/**
 * @param {AddressParameters} _parameters
 * @param {string} hash of code on the ledger
 * @returns {Promise<Screen>}
 */
export async function compareScreen(_parameters, hash) {
  const introduction = el('p', phrase('release.compareIntroduction', { hash: el('code', hash) }));
  return jarScreen(t('release.compare'), introduction, t('release.compareNow'), async (fields) =>
    comparison(await fields.package(hash), hash),
  );
}
