// Resolves a height, id or name, and navigates to its screen.
import { accountLink } from '../account-names.js';
import { card, el } from '../elements.js';
import { lookUpAsset, read, session, shownSchema } from '../session.js';
import { phrase, t } from '../texts.js';

/** @import { LedgerError } from '../../../tallystick.js' */
/** @import { AddressParameters, Screen } from '../router.js' */

const ID = /^[0-9a-f]{64}$/;

/** Allows thousands separators, as displayed by the block explorer. */
const HEIGHT = /^\d[\d.,]{0,17}$/;

const NOT_FOUND = 404;

/**
 * @param {string} path both of the gateway and of a screen
 * @returns {Promise<string | null>} the path, if the gateway has it
 */
async function ifExists(path) {
  try {
    await read(path);
    return path;
  } catch (error) {
    if (/** @type {LedgerError} */ (error).status === NOT_FOUND) {
      return null;
    }
    throw error;
  }
}

/** @param {string} text in lower case */
function namesANode(text) {
  const { node, peers, validators } = session.status;
  return (
    text === node ||
    peers.some((peer) => peer.node === text) ||
    validators.some(({ name }) => name.toLowerCase() === text)
  );
}

/**
 * @param {string} text in lower case
 * @returns {Promise<string | null>} the path of a screen
 */
async function find(text) {
  const [account] = [...session.names].find(([id, name]) => id === text || name.toLowerCase() === text) ?? [];
  if (account) {
    return `accounts/${account}`;
  }
  if (shownSchema(text)) {
    return `contracts/${text}`;
  }
  if (namesANode(text)) {
    return 'nodes';
  }
  if (ID.test(text)) {
    await lookUpAsset(text);
    if (session.assets.has(text)) {
      return `contracts/token/assets?where=key:eq:${text}`;
    }
    return (await ifExists(`blocks/${text}`)) ?? ifExists(`transactions/${text}`);
  }
  return HEIGHT.test(text) ? ifExists(`blocks/${text.replace(/\D/g, '')}`) : null;
}

/**
 * @param {AddressParameters} parameters `q` is what the reader has typed
 * @returns {Promise<Screen>}
 */
export async function searchScreen({ q: typed = '' }) {
  const title = t('frame.search');
  const text = typed.trim().toLowerCase();
  const path = await find(text);
  if (path) {
    location.replace(`#/${path}`);
    return { title, content: null };
  }
  const advice = ID.test(text)
    ? phrase('search.asAccount', { account: accountLink(text) })
    : phrase('search.noMatch', { text: el('bdi', typed) });
  return { title, content: card(null, advice) };
}
