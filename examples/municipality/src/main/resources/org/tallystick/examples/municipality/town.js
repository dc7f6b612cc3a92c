// The entry point of the town's pages: it draws the screen of the address, and again whenever the address changes.
import { refresh } from '../parts.js';
import { language } from '../words.js';
import { redraw } from './router.js';
import { SECOND } from './common/time.js';

const REFRESH_INTERVAL = 5 * SECOND;

/**
 * A link to the present address fires no `hashchange`, but the user expects a fresh screen.
 * @param {MouseEvent} event
 */
function redrawOnLinkToSelf(event) {
  const link = event.target instanceof Element && event.target.closest('a:not(.skip)');
  if (link instanceof HTMLAnchorElement && link.href === location.href) {
    redraw();
  }
}

function refreshLiveRegions() {
  if (!document.hidden) {
    refresh();
  }
}

document.documentElement.lang = language;
addEventListener('hashchange', () => redraw());
addEventListener('click', redrawOnLinkToSelf);
setInterval(refreshLiveRegions, REFRESH_INTERVAL);
redraw();
