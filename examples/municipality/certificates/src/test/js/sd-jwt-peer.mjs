// Runs the npm package @sd-jwt/sd-jwt-vc as verifier, holder and issuer for SdJwtPeerIT. Writes one response line per
// JSON input line and exits at end of input. Shares no code with this project's JavaScript.
import {
  X509Certificate,
  createHash,
  createPublicKey,
  generateKeyPairSync,
  randomBytes,
  sign,
  verify,
} from 'node:crypto';
import { createInterface } from 'node:readline';

/** @import { KeyObject } from 'node:crypto' */

/** @param {string} name */
const load = (name) =>
  import(new URL(`../../../../../../.ci/js/node_modules/${name}/dist/index.mjs`, import.meta.url).href);
const { SDJwtVcInstance } = await load('@sd-jwt/sd-jwt-vc');
const { StatusList, createHeaderAndPayload } = await load('@owf/token-status-list');

const issuer = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const holder = generateKeyPairSync('ec', { namedCurve: 'P-256' });

/** @param {string} data */
const hasher = (data) => createHash('sha256').update(data).digest();

/** @param {KeyObject} key */
function signerOf(key) {
  return (/** @type {string} */ data) =>
    sign('sha256', Buffer.from(data), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url');
}

/**
 * @param {KeyObject} key
 * @param {string} data
 * @param {string} signature
 */
function isSigned(key, data, signature) {
  return verify('sha256', Buffer.from(data), { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'));
}

/**
 * Trusts what a wallet does: the key in x5c, if the root has certified it.
 *
 * @param {string} root DER in Base64
 */
function verifierUnder(root) {
  const authority = new X509Certificate(Buffer.from(root, 'base64')).publicKey;
  return (/** @type {string} */ data, /** @type {string} */ signature) => {
    const header = JSON.parse(Buffer.from(data.split('.')[0], 'base64url').toString());
    const leaf = new X509Certificate(Buffer.from(header.x5c[0], 'base64'));
    return leaf.verify(authority) && isSigned(leaf.publicKey, data, signature);
  };
}

const signing = new SDJwtVcInstance({
  hasher,
  hashAlg: 'sha-256',
  saltGenerator: () => randomBytes(16).toString('base64url'),
  signer: signerOf(issuer.privateKey),
  signAlg: 'ES256',
  kbSigner: signerOf(holder.privateKey),
  kbSignAlg: 'ES256',
});

/** @type {Record<string, (task: any) => any>} */
const TASKS = {
  keys: () => ({
    issuer: issuer.publicKey.export({ format: 'jwk' }),
    holder: holder.publicKey.export({ format: 'jwk' }),
  }),

  async verify({ text, root, documents, now, nonce }) {
    const checking = new SDJwtVcInstance({
      hasher,
      verifier: verifierUnder(root),
      kbVerifier: (/** @type {string} */ data, /** @type {string} */ signature, /** @type {any} */ claims) =>
        isSigned(createPublicKey({ key: claims.cnf.jwk, format: 'jwk' }), data, signature),
      statusListFetcher: (/** @type {string} */ uri) => documents[uri],
      loadTypeMetadataFormat: true,
      vctFetcher: (/** @type {string} */ uri) => JSON.parse(documents[uri]),
    });
    const { payload, typeMetadata } = await checking.verify(text, { currentDate: now, keyBindingNonce: nonce });
    return { claims: payload, title: typeMetadata.mergedTypeMetadata.display[0].name };
  },

  issue: ({ claims, fields, kid }) => signing.issue(claims, { _sd: fields, _sd_decoy: 2 }, { header: { kid } }),

  present: ({ text, frame, binding }) => signing.present(text, frame, { kb: { payload: binding } }),

  statusList({ size, revoked, claims, kid }) {
    const list = new StatusList(new Array(size).fill(0), 2);
    list.setStatus(revoked, 1);
    const { header, payload } = createHeaderAndPayload(list, claims, { alg: 'ES256', kid });
    const signed = [header, payload].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    return `${signed}.${signerOf(issuer.privateKey)(signed)}`;
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const task = JSON.parse(line);
  try {
    process.stdout.write(`${JSON.stringify({ result: await TASKS[task.task](task) })}\n`);
  } catch (error) {
    process.stdout.write(`${JSON.stringify({ error: String(error) })}\n`);
  }
}
