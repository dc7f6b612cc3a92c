// The idle timeout for voting sessions, such as on a library computer. It warns first (WCAG 2.2.1).
import { MINUTE } from '../kit/time.js';

const TIME_UNTIL_WARNING = 4 * MINUTE;
const TIME_AFTER_WARNING = MINUTE;

/** A screen reader moves the focus or scrolls as it reads. */
const ACTIVITY_EVENTS = ['click', 'keydown', 'input', 'focusin', 'scroll'];

/**
 * @param {EventTarget} target on which the voter's events arrive
 * @param {object} reactions
 * @param {(isWarned: boolean) => void} reactions.onWarning shows or hides the warning
 * @param {() => void} reactions.onIdle
 */
export function watchIdleness(target, { onWarning, onIdle }) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const warn = () => {
    onWarning(true);
    timer = setTimeout(onIdle, TIME_AFTER_WARNING);
  };
  const restart = () => {
    clearTimeout(timer);
    onWarning(false);
    timer = setTimeout(warn, TIME_UNTIL_WARNING);
  };
  for (const name of ACTIVITY_EVENTS) {
    target.addEventListener(name, restart, { passive: true });
  }
  restart();
}
