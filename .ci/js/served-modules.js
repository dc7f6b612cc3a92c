// Hooks of Node's module loader, with which a test imports the modules of a page as a browser would.
import { existsSync } from 'node:fs';

const GATEWAY_FILES = new URL(
  '../../ledger-core/server/gateway/src/main/resources/org/tallystick/gateway/',
  import.meta.url,
);
const KIT_FILES = new URL(
  '../../examples/municipality/application/src/main/resources/org/tallystick/application/pages/kit/',
  import.meta.url,
);
const BALLOT_FILES = new URL(
  '../../ledger-core/extensions/ballot/src/main/resources/org/tallystick/ballot/pages/ballot/',
  import.meta.url,
);
const ALIASES = { '#gateway/': GATEWAY_FILES, '#kit/': KIT_FILES, '#ballot/': BALLOT_FILES };

/** A file of a page: of the gateway, the kit or an application. */
const PAGE_FILE = /\/src\/(main|test)\/resources\//;

/**
 * Finds the files of the gateway, the kit and the ballots under their aliases, and where they are served: in `kit/` and
 * `ballot/` among an application's pages, and the gateway's one folder above them.
 * @type {import('node:module').ResolveHook}
 */
export function resolve(specifier, context, nextResolve) {
  for (const [alias, folder] of Object.entries(ALIASES)) {
    if (specifier.startsWith(alias)) {
      return nextResolve(new URL(specifier.slice(alias.length), folder).href, context);
    }
  }
  const { parentURL = '' } = context;
  if (specifier.startsWith('.') && PAGE_FILE.test(parentURL) && !existsSync(new URL(specifier, parentURL))) {
    const path = specifier.replace(/^(\.\.?\/)+/, '');
    const folder = [KIT_FILES, BALLOT_FILES].find(({ href }) => href.endsWith(`/${path.split('/')[0]}/`));
    const served = folder ? new URL(`../${path}`, folder) : new URL(path, GATEWAY_FILES);
    return nextResolve(served.href, context);
  }
  return nextResolve(specifier, context);
}

/**
 * Loads the scripts of a page as ES modules, although no package.json says that they are.
 * @type {import('node:module').LoadHook}
 */
export function load(url, context, nextLoad) {
  const isOfPage = PAGE_FILE.test(url) && url.endsWith('.js');
  return nextLoad(url, isOfPage ? { ...context, format: 'module' } : context);
}
