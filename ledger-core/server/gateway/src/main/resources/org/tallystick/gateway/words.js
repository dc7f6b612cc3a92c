// The user's language, for the block explorer and application pages.

const browserLanguage = navigator.language.startsWith('nl') ? 'nl' : 'en';

/** Storage access throws if the browser blocks it, and the UI must still be able to report that. */
function chosenLanguage() {
  try {
    return ['en', 'nl'].includes(localStorage.language) ? localStorage.language : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The user's chosen language, or else the browser's. Changing it requires a reload.
 * @type {'en' | 'nl'}
 */
export const language = chosenLanguage() ?? browserLanguage;
