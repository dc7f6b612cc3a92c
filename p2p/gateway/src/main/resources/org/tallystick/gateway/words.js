// The user's language, for the block explorer and application pages.

const browserLanguage = navigator.language.startsWith('nl') ? 'nl' : 'en';

/** A browser that blocks storage throws here, and the page must still be able to say so. */
function chosenLanguage() {
  try {
    return ['en', 'nl'].includes(localStorage.language) ? localStorage.language : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The language that the reader has chosen, or else that of the browser. A change needs a reload.
 * @type {'en' | 'nl'}
 */
export const language = chosenLanguage() ?? browserLanguage;
