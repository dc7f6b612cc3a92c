// Dutch messages for uploaded lists.

export default {
  'columns.sheet': 'Werkblad',
  'columns.explained': 'Onder elke keuze ziet u wat die geeft voor de eerste regel.',
  'columns.headings': 'Regel met de koppen',
  'columns.noHeadings': 'Er zijn geen koppen',
  'columns.numbered': 'Kolom {number}',
  'columns.none': '– geen –',
  'columns.optional': '{field} (niet verplicht)',
  'columns.further': '{field}, deel {number}',
  'columns.add': '+ kolom',
  'columns.addTo': '+ kolom voor {field}',
  'columns.missing': 'Kies een kolom voor: {field}.',
  'reason.ListEMPTY': 'Het bestand is leeg. Kies een ander.',
  'reason.ListTOO_LARGE': 'Het bestand is te groot. Splits de lijst.',
  'reason.ListDAMAGED': 'Het bestand is beschadigd. Exporteer de lijst opnieuw.',
  'reason.ListOPEN_QUOTE':
    'Een aanhalingsteken wordt nergens gesloten. Het bestand is misschien afgebroken; exporteer het opnieuw.',
  'reason.ListOLD_OR_PROTECTED_EXCEL': 'Sla deze werkmap op als xlsx, zonder wachtwoord.',
  'reason.ListOPEN_DOCUMENT': 'Sla dit bestand op als xlsx of CSV.',
  'reason.ListPDF': 'Een pdf kunnen we niet lezen. Vraag de lijst als xlsx of CSV.',
  'reason.ListNOT_A_LIST': 'Dit is geen lijst. Kies een xlsx- of CSV-bestand.',
  'reason.ListTooLong': 'Een lijst heeft hoogstens {max:number} regels. Splits hem.',
  'reason.MissingColumn': 'De lijst heeft geen kolom voor “{field}”. Kies er een.',
};
