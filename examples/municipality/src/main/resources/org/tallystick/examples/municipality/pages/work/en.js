// The English texts for statements of work and credits.

export default {
  'reason.StatedTwice':
    'This person has a statement for this period already, or this milestone or credit is under way. ' +
    'Withdraw or credit that one first.',
  'reason.TermsAmended':
    'The agreement has been amended meanwhile. The supplier must prepare the statement again, under the new terms.',
  'reason.NoSuchPeriod': 'This is no period of the agreement, or it has not begun. Choose another.',
  'reason.AfterEnd':
    'This lies after the end of the agreement. Choose an earlier period or day, or have the agreement extended.',
  'reason.AfterCutOff': 'That year has been closed. Only an amendment that both sides sign can open it again.',
  'reason.AboveAgreed':
    'This is more than the agreement has left. State less, or have its maximum raised by an amendment.',
  'reason.AboveYearBudget': 'The client’s budget for that year has too little left. Ask the client to set or raise it.',
  'reason.TooManyOpen': 'This agreement has 200 open statements. Have some of them signed or withdrawn first.',
  'reason.NotInFunction':
    'You do not have the function for this, have left, or are signed out. ' +
    'Sign in again, or ask a colleague who has it.',
  'reason.BeyondMandate':
    'This is beyond your mandate of {maximum:money} for one statement. Ask a colleague with a higher mandate.',
  'reason.PreparerApproves': 'You have prepared this statement, so a colleague must approve it.',
  'reason.WrongWorkState':
    'Another person has dealt with one of these statements meanwhile. Reload the page, and look again.',
  'reason.WrongVerdict': 'What you signed does not fit these statements. Reload the page, and try again.',
  'reason.WrongItems': 'This is worth nothing, or is not in the agreement. Enter a quantity above 0.',
  'reason.NotBilled':
    'Only what has been billed, and not yet credited, can be credited. Before that, dispute or withdraw the statement.',
  'reason.AboveBilled': 'This is more than is left of the invoice’s line. Enter less.',
  'reason.BadQuantity': 'Enter a quantity such as 7.5 or 7:30; for a milestone a whole percentage.',
  'reason.NothingChosen': 'Tick at least one statement for which this is possible.',
  'reason.NotTheSupplier': 'Only the supplier of this agreement states work and prepares credits.',
  'reason.OnlyCareLog': 'This agreement is billed from the care log. Its statements cannot be typed or uploaded.',
  'reason.DisputeNeedsWords': 'Say what is wrong, so that the supplier can correct it.',
  'reason.LinesMissing':
    'The lines were never sent, or have been erased, so this cannot be signed. The supplier must prepare it again.',
  'reason.LinesUnreachable':
    'The supplier’s system does not deliver the lines now. Try again later, or dispute the statement.',
  'reason.LinesDiffer':
    'The lines do not bear out this statement, so it cannot be signed. The supplier must prepare it again.',
  'reason.LinesStillNeeded': 'These lines belong with a statement that is open or not yet billed. Settle that first.',
  'reason.ErasureWaits': 'Another erasure of lines waits for a colleague. Have it approved or rejected first.',

  'orderKind.erase-worker': 'Erase the lines about a worker',
  'note.ErasesWorker': 'Erases the name, days and hours of {worker} in {count} statements.',
  'note.ErasesWorker.one': 'Erases the name, days and hours of {worker} in one statement.',
  'note.WorkRemains': 'Totals, amounts and invoices stay, without a name. The other party keeps its own copy.',
  'dossier.Timesheets': 'Lines of statements',
  'dossier.WorkNote': 'Words with a dispute or a wish for a credit',
  'operation.ShowPeriod': 'Looked at statements',
  'operation.ListWork': 'Listed statements',
  'operation.ShowWorkForm': 'Began a statement',
  'operation.DraftTyped': 'Checked typed hours',
  'operation.DraftUploaded': 'Checked uploaded hours',
  'operation.PrepareStatements': 'Prepared statements',
  'operation.DecideStatements': 'Signed a decision on statements',
  'operation.AskForCredit': 'Asked for a credit',
  'operation.EraseWorker': 'Prepared the erasure of a worker’s lines',
};
