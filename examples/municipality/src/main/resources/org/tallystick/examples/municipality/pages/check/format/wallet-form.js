// The wallet format of a certificate: "SD-JWT VC" in examples/municipality/docs/certificate-formats.md.
import { join } from '../../../js/client/bytes.js';
import { check } from '../../../js/client/errors.js';
import { LIST_SIZE, secondsOf } from './catalogue.js';
import { COORDINATE_SIZE, pointOf } from './es256.js';
import { decodeJson, fromBase64Url, isJwtSignedWith, signJwt } from './jwt.js';
import { KEY_BINDING, digestOf, disclosedClaims, isBound, readSdJwt, writeSdJwt } from './sd-jwt.js';

/** @import { Field, Kind } from './catalogue.js' */
/** @import { Certificate } from './certificate.js' */
/** @import { JsonObject } from './jwt.js' */

const TYPE = 'dc+sd-jwt';
const MAX_TIME = 2 ** 40 - 1;

/** Registered claims, which are not certificate fields. */
const REGISTERED = ['iss', 'vct', 'iat', 'exp', 'status', 'cnf'];

/** @type {Record<Field['type'], string>} */
const JSON_TYPES = { TEXT: 'string', DATE: 'string', NUMBER: 'number', YES_NO: 'boolean' };

/**
 * @param {any} value
 * @param {number} max
 * @returns {number}
 */
function wholeNumber(value, max) {
  check(Number.isInteger(value) && value >= 0 && value <= max, `expected a whole number up to ${max}`);
  return value;
}

/** @param {unknown} digits the number of a key or of a kind */
function numberIn(digits) {
  check(typeof digits === 'string' && /^[1-9]\d{0,4}$/.test(digits), 'expected the number of a key or a kind');
  return Number(digits);
}

/**
 * @param {any} confirmation the claim `cnf`
 * @returns {string} the point of its key
 */
export function holderIn({ jwk }) {
  const [x, y] = [jwk.x, jwk.y].map(fromBase64Url);
  const hasSizes = x.length === COORDINATE_SIZE && y.length === COORDINATE_SIZE;
  const point = jwk.kty === 'EC' && jwk.crv === 'P-256' && hasSizes ? pointOf(join(x, y)) : undefined;
  check(point, "the holder's key is not a P-256 point");
  return point;
}

/**
 * @param {JsonObject} claims
 * @param {Kind} kind
 * @returns {(string | undefined)[] | undefined} as `Content.valuesOf`
 */
function fieldValues(claims, { fields }) {
  const shown = new Map(Object.entries(claims).filter(([name]) => !REGISTERED.includes(name)));
  const fitting = fields.filter(({ name, type }) => typeof shown.get(name) === JSON_TYPES[type]);
  return fitting.length === shown.size ? fields.map(({ name }) => shown.get(name)?.toString()) : undefined;
}

/**
 * @param {string} text
 * @returns {Certificate}
 * @throws if it is not of this form
 */
export function readWalletForm(text) {
  const sdJwt = readSdJwt(text);
  const { header, payload } = sdJwt.jwt;
  const { idx, uri } = payload.status.status_list;
  const addresses = [payload.iss, payload.vct, uri];
  check(header.typ === TYPE && addresses.every((address) => typeof address === 'string'), 'this is not an SD-JWT VC');
  const terms = {
    key: numberIn(/\/status\/(\d+)$/.exec(uri)?.[1]),
    kind: numberIn(/\/kinds\/(\d+)$/.exec(payload.vct)?.[1]),
    index: wholeNumber(idx, LIST_SIZE - 1),
    issuedAt: wholeNumber(payload.iat, MAX_TIME),
    validUntil: wholeNumber(payload.exp, MAX_TIME),
    holder: Object.hasOwn(payload, 'cnf') ? holderIn(payload.cnf) : undefined,
  };
  return {
    ...terms,

    async open({ point, address }) {
      check(await isJwtSignedWith(sdJwt.jwt, point), "the issuer's signature is wrong");
      const claims = await disclosedClaims(sdJwt);
      const expected = [address, `${address}/kinds/${terms.kind}`, `${address}/status/${terms.key}`];
      const isOfAddress = addresses.every((given, index) => given === expected[index]);
      return { valuesOf: (kind) => (isOfAddress ? fieldValues(claims, kind) : undefined) };
    },

    async answers(challenge, now) {
      return !!terms.holder && isBound(sdJwt, terms.holder, challenge, now);
    },

    async present(_allNames, names, proof) {
      const nameOf = (/** @type {string} */ disclosure) => /** @type {string[]} */ (decodeJson(disclosure))[1];
      const disclosures = sdJwt.disclosures.filter((disclosure) => names.includes(nameOf(disclosure)));
      const presented = writeSdJwt({ ...sdJwt, disclosures });
      if (!proof) {
        return presented;
      }
      const { audience, nonce } = proof.challenge;
      const binding = { iat: secondsOf(proof.now), aud: audience, nonce, sd_hash: await digestOf(presented) };
      return presented + (await signJwt(KEY_BINDING, binding, proof.privateKey));
    },
  };
}
