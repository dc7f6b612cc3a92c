// What every screen knows of the town. The router fills it in before it draws a screen.
/** @import { About, Offer, Scheme, SchemeId } from '../types.js' */
import { refuse } from './errors.js';

/** @type {About & {chainId: string}} */
export const town = { chainId: '', name: '', help: '', office: '', schemes: [] };

/**
 * The key for something that the browser stores. Towns that are served from the same origin do not share it.
 * @param {string} name
 * @returns {string}
 */
export function storageKey(name) {
  return `${town.chainId} ${name}`;
}

/**
 * @param {SchemeId} id
 * @returns {Scheme | undefined}
 */
export function findScheme(id) {
  return town.schemes.find(({ scheme }) => scheme.name === id.name);
}

/**
 * @param {SchemeId} id
 * @returns {Scheme}
 * @throws NotFound if the town has no such scheme
 */
export function schemeOf(id) {
  return findScheme(id) ?? refuse('NotFound');
}

/**
 * @param {SchemeId} id
 * @returns {Offer}
 * @throws NotFound if the town has no such scheme
 */
export function offerOf(id) {
  return schemeOf(id).offer;
}
