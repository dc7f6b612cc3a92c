// Protects the recovery code with a passkey, whose PRF extension yields a secret for signing in and decrypting the
// code.
import { Key, fromHex, toHex } from '../../tallystick.js';
import { town } from '../common/town.js';
import { clientFor, read, refuse, write } from '../kit/kit.js';
import { t } from './texts.js';

const NONCE_SIZE = 12;
const ES256 = -7;
const RS256 = -257;
const encoder = new TextEncoder();
const extensions = { prf: { eval: { first: encoder.encode('recovery code') } } };

/** @param {number} size */
function random(size) {
  return crypto.getRandomValues(new Uint8Array(size));
}

/** @returns {boolean} whether it is worth a try; only the try tells whether a passkey gives a secret */
export function offersPasskeys() {
  const isIpAddress = /^[\d.]+$|:/.test(location.hostname);
  return 'PublicKeyCredential' in globalThis && !isIpAddress;
}

/** @param {Credential | null} credential */
function secretOf(credential) {
  const results = credential instanceof PublicKeyCredential ? credential.getClientExtensionResults() : {};
  return results.prf?.results?.first;
}

/**
 * Prompts for a passkey for this town. Its signature is never verified, so the challenge need not come from the server.
 * @param {BufferSource} [id] any by default
 * @returns {Promise<BufferSource>} its secret
 * @throws NoPasskey
 */
export async function usePasskey(id) {
  /** @type {PublicKeyCredentialDescriptor[]} */
  const allowCredentials = id ? [{ type: 'public-key', id }] : [];
  const credential = await navigator.credentials
    .get({ publicKey: { challenge: random(32), userVerification: 'required', allowCredentials, extensions } })
    .catch(() => null);
  return secretOf(credential) ?? refuse('NoPasskey');
}

/**
 * Creates a passkey. Some authenticators return the secret only on use, which needs a second prompt.
 * @returns {Promise<BufferSource>} its secret
 * @throws NoPasskey
 */
export async function makePasskey() {
  /** @type {PublicKeyCredentialCreationOptions} */
  const publicKey = {
    challenge: random(32),
    rp: { name: town.name },
    user: { id: random(16), name: t('holder.name'), displayName: t('holder.name') },
    pubKeyCredParams: [ES256, RS256].map((alg) => ({ type: 'public-key', alg })),
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
    extensions,
  };
  const credential = await navigator.credentials.create({ publicKey }).catch(() => null);
  return (
    secretOf(credential) ??
    (credential instanceof PublicKeyCredential ? usePasskey(credential.rawId) : refuse('NoPasskey'))
  );
}

/** @param {BufferSource} secret */
async function keysOf(secret) {
  /** @param {string} use */
  const derive = async (use) => crypto.subtle.digest('SHA-256', await new Blob([use, secret]).arrayBuffer());
  return {
    signIn: await Key.fromSeed(new Uint8Array(await derive('sign in '))),
    seal: await crypto.subtle.importKey('raw', await derive('seal '), 'AES-GCM', false, ['encrypt', 'decrypt']),
  };
}

/**
 * Stores this phone's encrypted recovery code with the town.
 * @param {BufferSource} secret of the passkey
 * @param {string} code
 * @returns {Promise<void>}
 */
export async function sealCode(secret, code) {
  const { signIn, seal } = await keysOf(secret);
  const iv = random(NONCE_SIZE);
  const sealed = new Uint8Array(await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, seal, encoder.encode(code)));
  await write('SetPasskey', { passkey: { key: signIn.account, sealedCode: toHex(iv) + toHex(sealed) } });
}

/**
 * @param {BufferSource} secret of the passkey
 * @returns {Promise<string>} the recovery code
 * @throws UnknownPasskey
 */
export async function unsealCode(secret) {
  const { signIn, seal } = await keysOf(secret);
  const answer = await read('SealedRecoveryCode', {}, await clientFor(signIn)).catch((error) =>
    error.reason === 'NotAllowed' ? refuse('UnknownPasskey') : Promise.reject(error),
  );
  const sealed = fromHex(answer);
  const iv = sealed.slice(0, NONCE_SIZE);
  return new TextDecoder().decode(await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, seal, sealed.slice(NONCE_SIZE)));
}
