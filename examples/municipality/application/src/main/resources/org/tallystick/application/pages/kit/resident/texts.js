// The strings for residents, in the user's language.
import { defineTexts } from '../language.js';
import en from './en.js';
import nl from './nl.js';

export const t = defineTexts({ en, nl });
