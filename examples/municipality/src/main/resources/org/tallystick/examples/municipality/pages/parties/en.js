export default {
  'reason.VatNumberStays': 'A VAT number that was published cannot be left out: invoices may need it.',
  'reason.NumberOfOther': '{name} has published this number. The governors can correct that.',
  'reason.WrongBudgetYear': 'Give a year from {first} to {last}.',
  'orderKind.publish-particulars': 'Publish particulars',
  'orderKind.set-budget': 'Set a year’s budget',
  'note.OwnIbanChanges':
    'The bank account changes from {before} to {after}. Clients will pay there. Check it with a source of your own.',
  'note.PresentYearBudget': 'The budget is now {maximum:money}, of which {left:money} is left.',
  'operation.ChangeParticulars': 'Prepared new particulars',
  'operation.ChangeYearBudget': 'Prepared a year’s budget',
  'operation.ListParties': 'Listed the parties',
};
