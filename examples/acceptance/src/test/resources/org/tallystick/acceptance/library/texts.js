import en from './en.js';
import { defineTexts } from './kit/kit.js';
import nl from './nl.js';

export const t = defineTexts({ en, nl });
