// Shows, generates or imports the key stored in this browser.
import { Key } from '../../../tallystick.js';
import { actionButton, download, output, secondaryButton } from '../actions.js';
import { fileField } from '../controls.js';
import { card, el, facts, link } from '../elements.js';
import { OWN_KEY, reconnect, session } from '../session.js';
import { sharedSignIn } from '../common-sign-in.js';
import { t } from '../texts.js';

/** @import { Screen } from '../router.js' */

/** @param {Key} key */
function ownKeyCard(key) {
  const identity = facts(
    [t('common.name'), session.names.get(key.account)],
    [t('common.account'), link(`accounts/${key.account}`, el('code', key.account))],
    [t('key.publicKey'), el('code', key.publicKey)],
  );
  if (key.account === sharedSignIn()?.account) {
    return card(null, el('p', t('signIn.keyHint')), identity);
  }
  const result = output();
  const forgetButton = secondaryButton(t('key.forget'), result, async () => {
    if (confirm(t('key.confirmForget'))) {
      await Key.forget(OWN_KEY);
      reconnect();
    }
  });
  return card(null, el('p', t('key.hint')), identity, el('p', forgetButton), result);
}

/**
 * Stores a key as non-extractable, and signs in with it.
 * @param {string} pem
 * @param {string} [account] if it is not the one that began with the key
 */
async function useKey(pem, account) {
  const key = await Key.fromPem(pem);
  await Key.from({ ...key, account: account || key.account }).save(OWN_KEY);
  reconnect();
}

/** @param {HTMLElement} result */
function newKeyCard(result) {
  const makeButton = actionButton(t('key.make'), result, async () => {
    const key = await Key.generate({ exportable: true });
    const pem = await key.toPem();
    download('tallystick-key.pem', pem);
    await useKey(pem);
  });
  return card(t('key.newKey'), el('p', t('key.copyHint')), makeButton);
}

/** @param {HTMLElement} result */
function keyFileCard(result) {
  const file = fileField(t('key.file'));
  const account = el('input', { pattern: '[0-9a-f]{64}' });
  const useButton = secondaryButton(t('key.use'), result, async () => {
    await useKey(await file.read().text(), account.value);
  });
  const form = el(
    'form',
    file.node,
    el('label', t('common.account'), el('small', t('key.otherAccount')), account),
    useButton,
  );
  return card(t('key.haveKey'), form);
}

/** @returns {Promise<Screen>} */
export async function keyScreen() {
  if (session.key) {
    return { title: t('key.title'), content: ownKeyCard(session.key) };
  }
  const result = output();
  const content = [el('p', t('key.hint')), result, el('div.columns', newKeyCard(result), keyFileCard(result))];
  return { title: t('key.title'), content };
}
