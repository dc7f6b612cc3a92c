// The strings of the officer's screens about phones, in the user's language.
import en from './en.js';
import nl from './nl.js';

export const t = defineTexts({ en, nl });
