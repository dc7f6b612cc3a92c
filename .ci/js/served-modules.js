// Hooks of Node's module loader, with which a test imports the modules of a page as a browser would.
import { existsSync } from 'node:fs';

const GATEWAY_FILES = new URL('../../p2p/gateway/src/main/resources/org/tallystick/gateway/', import.meta.url);
const GATEWAY_ALIAS = '#gateway/';
const APPLICATIONS = '/src/main/resources/org/tallystick/examples/';

/**
 * Finds the gateway's files under their alias, and one folder above an application's pages, where they are served.
 * @type {import('node:module').ResolveHook}
 */
export function resolve(specifier, context, nextResolve) {
  if (specifier.startsWith(GATEWAY_ALIAS)) {
    return nextResolve(new URL(specifier.slice(GATEWAY_ALIAS.length), GATEWAY_FILES).href, context);
  }
  if (specifier.startsWith('../') && context.parentURL?.includes(APPLICATIONS)) {
    const target = new URL(specifier, context.parentURL);
    if (!existsSync(target)) {
      const servedPath = target.href.split(APPLICATIONS)[1];
      return nextResolve(new URL(servedPath, GATEWAY_FILES).href, context);
    }
  }
  return nextResolve(specifier, context);
}

/**
 * Loads the scripts of a page as ES modules, although no package.json says that they are.
 * @type {import('node:module').LoadHook}
 */
export function load(url, context, nextLoad) {
  const isOfPage = url.includes('/src/main/resources/') && url.endsWith('.js');
  return nextLoad(url, isOfPage ? { ...context, format: 'module' } : context);
}
