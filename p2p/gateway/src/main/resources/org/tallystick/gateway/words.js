// The reader's language, for the gateway's page and for the pages of applications.

const browserLanguage = navigator.language.startsWith('nl') ? 'nl' : 'en';

/**
 * The language that the reader has chosen, or else that of the browser. A change needs a reload.
 * @type {'en' | 'nl'}
 */
export const language = localStorage.language ?? browserLanguage;
