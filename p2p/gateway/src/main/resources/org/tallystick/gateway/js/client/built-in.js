// Recognizes the schemas of the built-in contracts, which never change and so need no proof.
import { sha256, utf8 } from './bytes.js';

/** @import { Schema } from './values.js' */

/** The SHA-256 hash of each schema, as compact JSON without labels. */
const SCHEMA_HASHES = new Map([
  ['access', 'c93efc69ba1a0e91baaf4d45ca10891c278627b5f767336e035a9cedc23fb7c7'],
  ['accounts', 'ca3e05802dc35e3a23c2f84b21532a2bcbffdd764c7accbcf9e469e7f1d09c29'],
  ['approvals', '2e50d02531cd56af70ec8fce9efee2d9305876619bd11a49e54201716a7425be'],
  ['attachments', 'b0675b122856f5b705356e0e44aae4194186afc50e5b417ddf4e4d40963c04d0'],
  ['batch', 'de2fc5c5fe39d95ded5a28f2a772bea7f4b98f3cee5d766ed42ec93108f70b68'],
  ['bridge', '8353dbf336d2a2da2eacb623ec155548da8af217ad2916495bc8ddd732863262'],
  ['fees', 'd1fab1d06de88fc3d2e7516753050e9f9c6fc5dddf462425acc420d0a1154fb4'],
  ['governance', 'b098903671c63dd8fc1da0317437423191ab5bbfb1b14f7c124797c817097187'],
  ['members', 'f8782761b41b4ca330004372f6e3ac8f8a2440fe093f1bf0d786e6d2d246548f'],
  ['registry', '6f61afb85529f3d164a6f05a0838bf03f0d1faa32e9bd8465d52d129d689df7f'],
  ['staking', '58419d44c5b3f0fbd9986bd0882bb8172c99d233996967052460af9e50ca6c91'],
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
