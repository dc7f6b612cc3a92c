// How the fields of a run of letters are shown to its approver. Nobody can compare its ids, so they are cut short.
import { defineFieldFormats, short } from '../kit/kit.js';

defineFieldFormats({
  'PrintRun.printer': short,
  'PrintRun.household': short,
  'PrintRun.letter': short,
  'PrintRun.decision': short,
  'PrintRun.code': short,
});
