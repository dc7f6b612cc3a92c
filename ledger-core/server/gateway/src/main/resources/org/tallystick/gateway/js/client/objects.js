// Defences against frameworks that proxy, freeze or mutate objects.
import { check } from './errors.js';

/** Deeper than any contract record, so only a cycle reaches it. */
const MAX_DEPTH = 64;

/** Paths within a cycle are long, so error messages truncate them to this length. */
const MAX_PATH_SHOWN = 100;

/**
 * Binds an object's methods, so that they also work as callbacks and through a Proxy (as in Vue).
 * @param {object} object
 * @param {object} prototype has the methods, and no accessors
 */
export function bindMethods(object, prototype) {
  const names = Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor');
  for (const name of names) {
    const bound = Reflect.get(object, name).bind(object);
    Object.defineProperty(object, name, { value: bound, writable: true, configurable: true });
  }
}

/**
 * Copies the named options. A spread would lose the getters and methods of a class.
 * @template {object} T
 * @param {T} options
 * @param {readonly (keyof T)[]} names
 * @returns {T}
 */
export function copyOptions(options, names) {
  const members = names.map((name) => {
    const member = options[name];
    return [name, typeof member === 'function' ? member.bind(options) : member];
  });
  return Object.fromEntries(members);
}

/**
 * Recursively freezes plain data.
 * @template T
 * @param {T} value without a cycle
 * @returns {T}
 */
export function deepFreeze(value) {
  if (value !== null && typeof value === 'object') {
    Object.values(value).forEach(deepFreeze);
    Object.freeze(value);
  }
  return value;
}

/**
 * Unlike instanceof, this also recognises a Date from another frame or a test runner's sandbox.
 * @param {unknown} value
 * @returns {value is Date}
 */
export function isDate(value) {
  return Object.prototype.toString.call(value) === '[object Date]';
}

/**
 * Whether a value is a Blob, a File or bytes, even if it comes from another frame.
 * @param {unknown} value
 * @returns {value is BlobPart}
 */
export function isFile(value) {
  return ArrayBuffer.isView(value) || /^\[object (Blob|File|ArrayBuffer)]$/.test(Object.prototype.toString.call(value));
}

/** @param {[string, PropertyDescriptor]} property */
function holdsData([name, { get, enumerable, value }]) {
  return name !== '__proto__' && (get !== undefined || (enumerable && typeof value !== 'function'));
}

/**
 * Whether `Object.entries` would miss an object's data, as for a Map, FormData, Promise or class with getters.
 * @param {object} object
 */
function hidesData(object) {
  if (Object.prototype.toString.call(object) !== '[object Object]') {
    return true;
  }
  for (let parent = Object.getPrototypeOf(object); parent; parent = Object.getPrototypeOf(parent)) {
    if (Object.entries(Object.getOwnPropertyDescriptors(parent)).some(holdsData)) {
      return true;
    }
  }
  return false;
}

/**
 * Returns a defensive deep copy, so that a value cannot change during signing. structuredClone would reject a Proxy.
 * @param {any} value
 * @param {string} path names the value in errors
 * @param {{files?: boolean, depth?: number}} [options] with `files`, files and bytes become a Blob without a name
 * @returns {any}
 * @throws {LedgerError} MALFORMED for what a copy or JSON would lose, since an optional field would then count as absent
 */
export function snapshot(value, path, { files = false, depth = 0 } = {}) {
  check(typeof value !== 'function', `${path}: expected a value, not a function or signal`);
  check(typeof value !== 'number' || Number.isFinite(value), `${path}: expected a whole number`);
  if (value === null || typeof value !== 'object') {
    return value;
  }
  check(depth < MAX_DEPTH, `${path.slice(0, MAX_PATH_SHOWN)}: expected a value that does not contain itself`);
  if (files && isFile(value)) {
    return new Blob([value]);
  }
  const deeper = { files, depth: depth + 1 };
  if (isDate(value)) {
    check(!Number.isNaN(value.getTime()), `${path}: expected a time such as 2026-01-31T09:00:00Z`);
    return new Date(value);
  }
  if (Array.isArray(value)) {
    return Array.from(value, (item, index) => snapshot(item, `${path}[${index}]`, deeper));
  }
  if (typeof value.toJSON === 'function') {
    return snapshot(value.toJSON(), path, deeper);
  }
  check(!hidesData(value), `${path}: expected a plain object, not a Map, FormData, Promise, ref or class with getters`);
  const members = Object.entries(value).map(([name, member]) => [name, snapshot(member, `${path}.${name}`, deeper)]);
  return Object.fromEntries(members);
}
