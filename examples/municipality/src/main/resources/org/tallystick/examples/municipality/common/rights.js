// Questions about a right: the credit of one child in one scheme.
/** @import { Offer, Right, Scheme } from '../types.js' */
import { schemeOf } from './state.js';

/**
 * @param {Right} right
 * @returns {Scheme}
 */
export function schemeOfRight(right) {
  return schemeOf(right.owner.scheme);
}

/**
 * @param {Right} right
 * @returns {Offer}
 */
export function offerOfRight(right) {
  return schemeOfRight(right).offer;
}

/**
 * Whether the scheme of a right is over for good.
 * @param {Right} right
 * @returns {boolean}
 */
export function hasEnded(right) {
  return schemeOfRight(right).ended;
}

/**
 * Whether a right is spent in shops. The others pay back school costs.
 * @param {Right} right
 * @returns {boolean}
 */
export function isForShops(right) {
  return offerOfRight(right).trades.length > 0;
}

/**
 * Whether a right can pay something now.
 * @param {Right} right
 * @returns {boolean}
 */
export function isUsable(right) {
  return right.active && right.left > 0 && schemeOfRight(right).state === 'ACTIVE' && !hasEnded(right);
}
