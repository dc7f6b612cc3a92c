// Private data: checks a gateway before it receives any, and checks what it returns. See "Formats" in attachments.md.
import { HASH_SIZE, U32, fromHex, join, sha256, sizedText, tag, toHex, uint, utf8 } from './bytes.js';
import { isIncluded, rootOf } from './claims.js';
import { LedgerError, check, checkProven } from './errors.js';
import { isSignedBy } from './keys.js';
import { encode } from './values.js';

/** @import { Connection } from './connection.js' */
/** @import { Genesis } from './genesis.js' */
/** @import { Schema } from './values.js' */

/** @typedef {{name: string, number: string, nodes: {key: string}[]}} Member */
/** @typedef {{salt: string, name: string, isBlob: boolean, size: number, content: string}} FieldDigest */

/**
 * One field of an attachment, with the proof that it belongs to a commitment.
 * @typedef {object} Disclosure
 * @property {string} name
 * @property {string} json its value
 * @property {string} salt
 * @property {number} index
 * @property {number} count
 * @property {string[]} path
 * @property {string} root
 * @property {string} terms
 */

/**
 * @typedef {object} OpenAttachment
 * @property {string} kind the name of its record
 * @property {Record<string, any>} value its fields; a blob is a Blob
 * @property {Record<string, Disclosure>} disclosures of each field that is no blob, to show to an outsider
 */

const PIECE_BYTES = 1 << 20;
const MAX_SIGNATURES = 16;

/**
 * A value of another length would shift the bytes that are hashed after it.
 * @param {unknown[]} values
 */
function areHashes(values) {
  return values.every((value) => typeof value === 'string' && /^[0-9a-f]{64}$/.test(value));
}

/**
 * Returns a field's entry in the attachment's Merkle tree.
 * @param {FieldDigest} digest
 */
export function fieldEntry({ salt, name, isBlob, size, content }) {
  return join(salt, sizedText(name), Number(isBlob), uint(U32, size), content);
}

/**
 * Returns the organisations that can be parties. Before the first block there is no proof, but the chain id commits to
 * the genesis, in which each validator forms one.
 * @param {Genesis} genesis
 * @param {number} minHeight the highest block that the client knows of
 * @param {() => Promise<Member[]>} prove
 * @returns {Promise<Member[]>}
 */
export async function currentMembers(genesis, minHeight, prove) {
  try {
    return await prove();
  } catch (error) {
    if (minHeight > 0 || !(error instanceof LedgerError) || error.reason !== 'NOT_FINAL_YET') {
      throw error;
    }
    // Number 0 is the organisation without a name.
    const { validators } = genesis.config;
    return validators.map(({ name, node }, index) => ({ name, number: String(index + 1), nodes: [{ key: node }] }));
  }
}

/**
 * Requires the gateway to prove that it has the key of a party's node.
 * @param {Connection} connection
 * @param {{url: string, chainId: string}} gateway
 * @param {Member[]} members proven
 * @param {string[]} names of the parties
 * @returns {Promise<string[]>} their admission numbers
 * @throws {LedgerError} UnknownParty or NOT_A_HOLDER
 */
export async function requirePartyGateway(connection, { url, chainId }, members, names) {
  const parties = [...new Set(names)].map((name) => {
    const member = name && members.find((candidate) => candidate.name === name);
    check(member, `the organisation "${name}" is not a member, so it cannot be a party`, 'UnknownParty');
    return member;
  });
  const nonce = toHex(crypto.getRandomValues(new Uint8Array(HASH_SIZE)));
  /** @type {{node: string, signatures: string[]}} */
  const { node, signatures } = await connection.json(`/v1/identity/${nonce}`);
  const unsent = `so the data of ${names.join(', ')} was not sent. Connect to a gateway of one of them`;
  const isParty = parties.some(({ nodes }) => nodes.some(({ key }) => key === node));
  check(isParty, `${url} belongs to another organisation, ${unsent}`, 'NOT_A_HOLDER');
  const message = [tag('gatew'), chainId, await sha256(sizedText(url), nonce)];
  const verdicts = signatures.slice(0, MAX_SIGNATURES).map((signed) => isSignedBy(node, fromHex(signed), message));
  const isSigned = (await Promise.all(verdicts)).includes(true);
  check(isSigned, `no party's node has signed the address ${url}, ${unsent}`, 'NOT_A_HOLDER');
  return parties.map(({ number }) => number);
}

/**
 * @param {string} terms their hash
 * @param {string} root of the fields
 */
function commitmentOf(terms, root) {
  return sha256(tag('attch'), terms, root);
}

/**
 * Verifies offline that a field belongs to the attachment with a commitment.
 * @param {Disclosure} disclosure
 * @param {string} commitment from the ledger
 * @returns {Promise<any>} the field's value
 * @throws {LedgerError} BAD_PROOF
 */
export async function verifyDisclosure({ name, json, salt, index, count, path, root, terms }, commitment) {
  const isPlace = Number.isInteger(index) && Number.isInteger(count);
  checkProven(
    isPlace && typeof json === 'string' && areHashes([salt, root, terms, ...path]),
    'the disclosure is malformed',
  );
  const bytes = utf8(json);
  const entry = fieldEntry({ salt, name, isBlob: false, size: bytes.length, content: await sha256(bytes) });
  const isOfRoot = await isIncluded(entry, path, { index, size: count, root });
  checkProven(isOfRoot && (await commitmentOf(terms, root)) === commitment, 'the field has another commitment');
  return JSON.parse(json);
}

/**
 * @param {Connection} connection
 * @param {string} path of the attachment
 * @param {FieldDigest} digest
 */
async function readBlob(connection, path, { name, size, content }) {
  const pieces = [];
  while (pieces.length * PIECE_BYTES < size) {
    pieces.push(await connection.bytes(`${path}/${encodeURIComponent(name)}?piece=${pieces.length}`));
  }
  checkProven((await sha256(pieces)) === content, 'a blob does not match the commitment');
  return new Blob(pieces);
}

/**
 * Reads an attachment, and checks its terms and all its fields against the commitment.
 * @param {Connection} connection
 * @param {Schema} schema a trusted one, of the contract `attachments`
 * @param {string} commitment
 * @returns {Promise<OpenAttachment>}
 */
export async function readAttachment(connection, schema, commitment) {
  encode(schema, { type: 'hash' }, commitment, 'commitment');
  const path = `/v1/private-data/${commitment}`;
  /** @type {{entry: any, fields: Disclosure[], digests: FieldDigest[]}} */
  const { entry, fields, digests } = await connection.json(path);
  const terms = await sha256(encode(schema, { type: 'DepositTerms' }, entry.terms, 'terms'));
  checkProven(areHashes(digests.flatMap(({ salt, content }) => [salt, content])), 'a digest is malformed');
  const root = await rootOf(digests.map(fieldEntry));
  checkProven((await commitmentOf(terms, root)) === commitment, 'the attachment has another commitment');
  const values = [];
  const disclosures = [];
  for (const digest of digests) {
    const { name } = digest;
    if (digest.isBlob) {
      values.push([name, await readBlob(connection, path, digest)]);
    } else {
      const disclosure = fields.find((field) => field.name === name);
      checkProven(disclosure, 'the gateway has left out a field');
      values.push([name, await verifyDisclosure(disclosure, commitment)]);
      disclosures.push([name, disclosure]);
    }
  }
  return { kind: entry.terms.kind, value: Object.fromEntries(values), disclosures: Object.fromEntries(disclosures) };
}
