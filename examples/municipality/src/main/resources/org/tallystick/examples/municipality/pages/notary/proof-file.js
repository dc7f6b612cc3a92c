// The notary's proof file format, specified in docs/features/anchors.md and implemented in Java by `NotaryProof`.
/** @import { BytePart } from '../../js/client/bytes.js' */
import {
  ByteReader,
  HASH_SIZE,
  U64,
  U8,
  ZERO_HASH,
  join,
  sha256,
  sizedText,
  tag,
  toHex,
  uint,
} from '../../js/client/bytes.js';
import { check } from '../../js/client/errors.js';

/** @typedef {{name: string, size: number, digest: string}} NotarizedFile */
/** @typedef {{salt: string, file: NotarizedFile}} Leaf */
/** @typedef {Leaf | {left: FileTree, right: FileTree} | {hidden: string}} FileTree */

/**
 * @typedef {object} NotaryProof
 * @property {string | null} signer an account
 * @property {FileTree} tree
 * @property {string} root of the tree
 * @property {Uint8Array} ledgerProof empty until the ledger has recorded the root
 */

export const MAX_FILES = 50_000;
export const MAX_PROOF_BYTES = 64 << 20;

const MARK = tag('notar');
const VERSION = 1;
const MAX_DEPTH = 16;
const MAX_NAME_BYTES = 1_024;

/** The tag byte of a node in the file. RFC 6962 uses the same bytes as leaf and branch hash prefixes. */
const Kind = { LEAF: 0, BRANCH: 1, HIDDEN: 2 };

/**
 * @param {Leaf} leaf
 * @returns {BytePart}
 */
function fieldsOf({ salt, file }) {
  return [salt, file.digest, uint(U64, file.size), sizedText(file.name)];
}

/**
 * @param {FileTree} tree
 * @param {string | null} signer
 * @returns {Promise<string>}
 */
async function rootOf(tree, signer) {
  if ('hidden' in tree) {
    return tree.hidden;
  }
  if ('file' in tree) {
    return sha256(Kind.LEAF, signer ?? ZERO_HASH, fieldsOf(tree));
  }
  return sha256(Kind.BRANCH, await Promise.all([rootOf(tree.left, signer), rootOf(tree.right, signer)]));
}

/**
 * @param {Leaf[]} leaves at least one
 * @returns {FileTree}
 */
function treeOver(leaves) {
  if (leaves.length === 1) {
    return leaves[0];
  }
  const split = 2 ** (31 - Math.clz32(leaves.length - 1));
  return { left: treeOver(leaves.slice(0, split)), right: treeOver(leaves.slice(split)) };
}

/**
 * Salts each file randomly. Leaves are sorted by salt, so their positions reveal nothing.
 * @param {NotarizedFile[]} files from 1 to MAX_FILES
 * @param {string | null} signer the account that will sign the root
 * @returns {Promise<NotaryProof>}
 */
export async function prepareProof(files, signer) {
  const leaves = files.map((file) => ({ salt: toHex(crypto.getRandomValues(new Uint8Array(HASH_SIZE))), file }));
  const tree = treeOver(leaves.sort((first, second) => (first.salt < second.salt ? -1 : 1)));
  return { signer, tree, root: await rootOf(tree, signer), ledgerProof: new Uint8Array() };
}

/**
 * @param {FileTree} tree
 * @returns {NotarizedFile[]} those that are not hidden
 */
export function filesIn(tree) {
  if ('hidden' in tree) {
    return [];
  }
  return 'file' in tree ? [tree.file] : [...filesIn(tree.left), ...filesIn(tree.right)];
}

/** @param {FileTree} tree */
function hasOnlyHiddenChildren(tree) {
  return 'left' in tree && 'hidden' in tree.left && 'hidden' in tree.right;
}

/**
 * A proof with the same root in which all other files are hidden.
 * @param {NotaryProof} proof
 * @param {NotarizedFile} shown one of `filesIn` its tree
 * @returns {Promise<NotaryProof>}
 */
export async function proofForOne(proof, shown) {
  /** @type {(tree: FileTree) => Promise<FileTree>} */
  const cut = async (tree) => {
    const kept = 'left' in tree ? { left: await cut(tree.left), right: await cut(tree.right) } : tree;
    const showsNothing = 'file' in kept ? kept.file !== shown : hasOnlyHiddenChildren(kept);
    return showsNothing ? { hidden: await rootOf(kept, proof.signer) } : kept;
  };
  return { ...proof, tree: await cut(proof.tree) };
}

/**
 * @param {FileTree} tree
 * @returns {BytePart}
 */
function treeBytes(tree) {
  if ('hidden' in tree) {
    return [Kind.HIDDEN, tree.hidden];
  }
  return 'file' in tree ? [Kind.LEAF, fieldsOf(tree)] : [Kind.BRANCH, treeBytes(tree.left), treeBytes(tree.right)];
}

/**
 * @param {NotaryProof} proof
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function writeProof({ signer, tree, ledgerProof }) {
  return join(MARK, VERSION, signer ?? ZERO_HASH, treeBytes(tree), ledgerProof);
}

/**
 * @param {ByteReader} input
 * @param {number} depth
 * @returns {FileTree}
 */
function readTree(input, depth) {
  const kind = input.uint(U8, Kind.HIDDEN);
  if (kind === Kind.HIDDEN) {
    return { hidden: input.hash() };
  }
  if (kind === Kind.LEAF) {
    const salt = input.hash();
    const file = { digest: input.hash(), size: input.uint(U64), name: input.text(MAX_NAME_BYTES) };
    check(file.name !== '', 'a file has no name');
    return { salt, file };
  }
  check(depth < MAX_DEPTH, `the tree has more than ${MAX_DEPTH} levels`);
  const branch = { left: readTree(input, depth + 1), right: readTree(input, depth + 1) };
  check(!hasOnlyHiddenChildren(branch), 'a branch of the tree shows no file');
  return branch;
}

/**
 * Parses a proof file without verifying it.
 * @param {Uint8Array} bytes
 * @returns {Promise<NotaryProof>}
 * @throws {LedgerError} MALFORMED, or a TypeError for a name that is not UTF-8
 */
export async function readProof(bytes) {
  const input = new ByteReader(bytes);
  input.expect("mark of a notary's proof", MARK);
  input.expect("version of a notary's proof", VERSION);
  const account = input.hash();
  const signer = account === ZERO_HASH ? null : account;
  const tree = readTree(input, 0);
  check(!('hidden' in tree), 'the proof shows no file');
  return { signer, tree, root: await rootOf(tree, signer), ledgerProof: bytes.subarray(input.position) };
}
