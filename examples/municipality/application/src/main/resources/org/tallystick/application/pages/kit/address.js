// Builds and parses routes of the format `#/ROLE/SCREEN?PARAMETERS`. Does not use the DOM.

/** @typedef {{roleId: string, path: string, parameters: Record<string, string>}} Address */

const ADDRESS = /^#\/([\w-]*)\/?([\w-]*)\/?(?:\?(.*))?$/;

/**
 * @param {string} hash of the location
 * @returns {Address} with empty parts for what is no address
 */
export function parseAddress(hash) {
  const [, roleId = '', path = '', query = ''] = ADDRESS.exec(hash) ?? [];
  return { roleId, path, parameters: Object.fromEntries(new URLSearchParams(query)) };
}

/**
 * The path of a screen, for `link`, `linkButton` and `redraw`.
 * @param {string} screen such as `office/family`
 * @param {Record<string, string | number | undefined>} [parameters] those that are empty are left out
 * @returns {string}
 */
export function pathTo(screen, parameters = {}) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== '');
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
  return given.length > 0 ? `${screen}?${query}` : screen;
}

/**
 * The path of another screen of the current role.
 * @param {string} screen such as `family`
 * @param {Record<string, string | number | undefined>} [parameters]
 * @returns {string}
 */
export function pathInRole(screen, parameters) {
  return pathTo(`${parseAddress(location.hash).roleId}/${screen}`, parameters);
}
