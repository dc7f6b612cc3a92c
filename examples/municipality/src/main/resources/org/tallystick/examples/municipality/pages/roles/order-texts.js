// Loads the words of all folders for kinds of order, notes, dossiers and operations: approver and auditor need them all.
import '../common/texts.js';
import '../schemes/texts.js';
import '../families/texts.js';
import '../letters/texts.js';
import '../holder/texts.js';
import '../requests/texts.js';
import '../till/texts.js';
import '../shops/texts.js';
import '../paper/texts.js';
import '../payouts/texts.js';
import '../audit/texts.js';
import '../figures/texts.js';
import '../schemes/sentences.js';
