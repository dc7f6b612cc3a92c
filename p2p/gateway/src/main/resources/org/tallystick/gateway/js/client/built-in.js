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
  ['members', '0130f0c0ab047853bf10074ccc4f798aad1fdbebcd1be1dcb52b1ca5f5350a26'],
  ['registry', '6f61afb85529f3d164a6f05a0838bf03f0d1faa32e9bd8465d52d129d689df7f'],
  ['staking', '58419d44c5b3f0fbd9986bd0882bb8172c99d233996967052460af9e50ca6c91'],
  ['token', '2a514342582c167cf34369cecae3e5048f40fe23bcd2845e2275a91664de71ba'],
]);

/** The hash of each schema's labels in this library version. They are not on-chain, so they cannot be proven. */
const LABEL_HASHES = new Map([
  ['access', '89a51d79d1d176714b4e3d98ca46f19e7a6896e57da2ebc18a2766a8da9a7c11'],
  ['accounts', 'b4d299f0608c613003630454df23f77e3272f36bc501f406dfada0753a69e973'],
  ['approvals', '8b02d2ec2b761fcda2b07cb53a304b98381e53088fd4647fe23ee0111c5be05e'],
  ['attachments', '5ec521866d4f851b6efb44d382757b61465b8063e2d4ed39300e8a3cdd3c82af'],
  ['batch', '4f3fbd04ac4c49f796ba19e57649c6b96441620e383a80c5f9b173c103c8952c'],
  ['bridge', 'e8ea49a033da89db43ec6f204637f862911e0c8f85abee45918ae98cffbc2035'],
  ['fees', '54d4e5fa8589156e415948067a17fa83b4d408d9ae18abdfff87fc48d24e5454'],
  ['governance', 'e6b2faa11a7fe36b4b28f34022e4a6b57f2dc858cdf3e9ee606e3610213bd3ad'],
  ['members', '31a8038a860ca5eecdced6754db4ddb4d5a84f3775bbd2e049e5d6dc13cf2eb9'],
  ['registry', '2420fbe0e8db9ed9e26a0aa40d9dc6acea817f92d959d111510bfc115bad168e'],
  ['staking', 'fa5d1774ff83a80784d327adccc7fa8c063ce1eb0b41dc3f2128027f8f6a38c4'],
  ['token', 'fb22a291fc02dd55b4918392b6af039321d2d708ddbf296b543f280719a50411'],
]);

/**
 * Whether a schema matches a built-in contract, ignoring labels.
 * @param {string} contract
 * @param {Schema} schema
 * @returns {Promise<boolean>}
 */
export async function isBuiltInSchema(contract, schema) {
  const withoutLabels = JSON.stringify({ ...schema, labels: {} });
  return SCHEMA_HASHES.get(contract) === (await sha256(utf8(withoutLabels)));
}

/**
 * Strips a built-in schema's labels unless they match this version, since users rely on them when signing.
 * @param {string} contract
 * @param {Schema} schema
 * @returns {Promise<Schema>}
 */
export async function withKnownLabels(contract, schema) {
  const isKnown = LABEL_HASHES.get(contract) === (await sha256(utf8(JSON.stringify(schema.labels))));
  return isKnown ? schema : { ...schema, labels: {} };
}
