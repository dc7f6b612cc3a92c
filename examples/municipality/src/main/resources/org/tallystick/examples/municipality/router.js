// Turns the address `#/ROLE/SCREEN?PARAMETERS` into a page. The modules of a role are loaded when it is first opened.
/** @import { Answers, Content, Role } from './types.js' */
/** @import { Page } from './frame.js' */
import { el } from '../parts.js';
import { showBusy, showPage } from './frame.js';
import { ask, askOrRecall, fetchChainId } from './common/server.js';
import { town } from './common/state.js';
import { explain } from './common/widgets.js';
import { t } from './texts/texts.js';
import * as welcome from './welcome.js';

const ADDRESS = /^#\/(office|holder|till|auditor)\/?(\w*)\??(.*)/;

/** @type {Record<string, () => Promise<Role>>} */
const ROLES = {
  welcome: async () => welcome,
  office: () => import('./office/role.js'),
  holder: () => import('./holder/role.js'),
  till: () => import('./till/role.js'),
  auditor: () => import('./auditor/role.js'),
};

/** The id of the role whose key is in use. */
let startedRole = '';

/** Aborts when the user leaves the present screen. */
let visit = new AbortController();

/**
 * Draws the screen of the address, with fresh data.
 * @param {Content} [message] good news to show above it
 * @param {string} [path] an address to go to first, such as `holder/spent`
 * @returns {Promise<void>}
 */
export async function redraw(message, path) {
  visit.abort();
  visit = new AbortController();
  const { signal } = visit;
  if (path) {
    history.pushState(null, '', `#/${path}`);
  }
  showBusy();
  const page = await buildPage(signal);
  if (!signal.aborted) {
    showPage(page, message);
  }
}

/**
 * Calls an operation that changes something, and then draws the screen again.
 * @param {keyof Answers} operation
 * @param {object} fields
 * @param {Content} [message] shown after the change; "Saved." by default
 * @returns {Promise<void>}
 */
export async function saveAndRedraw(operation, fields, message = t('common.saved')) {
  await ask(operation, fields);
  await redraw(message);
}

/**
 * Never fails: a problem becomes the content, under the title and navigation that were known by then.
 * @param {AbortSignal} signal
 * @returns {Promise<Page>}
 */
async function buildPage(signal) {
  const [, roleId = 'welcome', path = '', query = ''] = ADDRESS.exec(location.hash) ?? [];
  const parameters = Object.fromEntries(new URLSearchParams(query));
  /** @type {Page} */
  const page = { roleId, role: welcome, screen: welcome.screens[''], gated: false, content: null };
  try {
    page.role = await ROLES[roleId]();
    page.screen = page.role.screens[Object.hasOwn(page.role.screens, path) ? path : ''];
    await enterRole(roleId, page.role, parameters.code);
    const gate = await page.role.gate?.();
    if (gate) {
      page.screen = gate;
      page.gated = true;
    }
    page.content = await page.screen.draw(parameters, signal);
  } catch (error) {
    const tryAgain = el('button', { onclick: () => location.reload() }, t('common.tryAgain'));
    page.content = [explain(error), tryAgain];
  }
  return page;
}

/**
 * Connects with the key of a role unless it is in use, and loads the town's schemes.
 * @param {string} roleId
 * @param {Role} role
 * @param {string} [code] the secret in the address
 */
async function enterRole(roleId, role, code) {
  town.chainId ||= await fetchChainId();
  if (startedRole !== roleId || code) {
    await role.start(code);
  }
  if (code) {
    history.replaceState(null, '', `#/${roleId}/`); // takes the secret out of the browser's history
  }
  startedRole = roleId;
  Object.assign(town, await askOrRecall('about'));
}
