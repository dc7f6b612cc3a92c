// Recognizes the schemas of the built-in contracts, which never change and so need no proof.
import { sha256, utf8 } from './bytes.js';

/** @import { Schema } from './values.js' */

/** The SHA-256 hash of each schema, as compact JSON without labels. */
const SCHEMA_HASHES = new Map([
  ['access', 'c93efc69ba1a0e91baaf4d45ca10891c278627b5f767336e035a9cedc23fb7c7'],
  ['accounts', 'ca3e05802dc35e3a23c2f84b21532a2bcbffdd764c7accbcf9e469e7f1d09c29'],
  ['attachments', '57dddb68b8859c6a39b3f0ca2bb123ff82f615a395865033483d9c4fbef0c213'],
  ['batch', 'de2fc5c5fe39d95ded5a28f2a772bea7f4b98f3cee5d766ed42ec93108f70b68'],
  ['governance', 'b098903671c63dd8fc1da0317437423191ab5bbfb1b14f7c124797c817097187'],
  ['members', '2daafd7cc5f4bd688bfd5d27db59f9e9c5975ff9c41f3c202b67c88f7975ea59'],
  ['registry', '6dfeb55742b886fca94b1b479b4f842a76833a38b177c72f0681fe0886c31aeb'],
  ['token', '2a514342582c167cf34369cecae3e5048f40fe23bcd2845e2275a91664de71ba'],
]);

/**
 * Whether a schema is that of a built-in contract. Its labels can be anything.
 * @param {string} contract
 * @param {Schema} schema
 * @returns {Promise<boolean>}
 */
export async function isBuiltInSchema(contract, schema) {
  const withoutLabels = JSON.stringify({ ...schema, labels: {} });
  return SCHEMA_HASHES.get(contract) === (await sha256(utf8(withoutLabels)));
}
