import en from './en.js';
import { defineTexts } from '../language.js';
import nl from './nl.js';

export const t = defineTexts({ en, nl });
