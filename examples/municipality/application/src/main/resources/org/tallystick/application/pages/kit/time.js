// Durations in milliseconds.

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/**
 * @param {number} millis
 * @returns {Promise<void>} resolves after that time
 */
export function pause(millis) {
  return new Promise((resolve) => setTimeout(resolve, millis));
}
