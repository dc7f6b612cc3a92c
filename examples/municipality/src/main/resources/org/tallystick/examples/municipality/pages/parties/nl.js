export default {
  'reason.VatNumberStays': 'Een gepubliceerd btw-nummer kan niet worden weggelaten: facturen kunnen het nodig hebben.',
  'reason.NumberOfOther':
    '{name} heeft dit nummer gepubliceerd. De bestuurders van het grootboek kunnen dat herstellen.',
  'reason.WrongBudgetYear': 'Geef een jaar van {first} tot en met {last}.',
  'orderKind.publish-particulars': 'Gegevens publiceren',
  'orderKind.set-budget': 'Jaarbudget vaststellen',
  'note.OwnIbanChanges':
    'De bankrekening wijzigt van {before} in {after}. Opdrachtgevers betalen daarop. Controleer dit bij een eigen ' +
    'bron.',
  'note.PresentYearBudget': 'Het budget is nu {maximum:money}, waarvan {left:money} over is.',
  'operation.ChangeParticulars': 'Nieuwe gegevens voorbereid',
  'operation.ChangeYearBudget': 'Jaarbudget voorbereid',
  'operation.ListParties': 'Lijst van partijen bekeken',
};
