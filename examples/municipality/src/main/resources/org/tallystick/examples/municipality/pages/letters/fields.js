// Formats the fields of a letter print run for its approver. Ids are truncated, because nobody can compare them.
import { defineFieldFormats, short } from '../kit/kit.js';

defineFieldFormats({
  'PrintRun.household': short,
  'PrintRun.letter': short,
  'PrintRun.decision': short,
  'PrintRun.code': short,
  'PrintRun.destination': short,
  'UnverifiedMailing.rights': short,
  'DeskPrint.firstHolder': short,
});
