// Registers the layouts of all letters that the print service prints.
import '../letters/sheets.js';
