export default {
  'family.title': 'Telefoons',
  'requests.title': 'Verzoeken om een telefoon',
  'requests.intro':
    'Deze inwoners zijn ingelogd en willen hun tegoed op hun eigen apparaat. Dat apparaat heeft de code gemaakt, ' +
    'dus niemand hier ziet hem. De huidige brief en telefoon stoppen zodra een collega akkoord geeft.',
  'requests.none': 'Er wacht geen verzoek.',
  'requests.asked': 'Cliëntnummer {clientNumber}. Gevraagd op {at:moment}.',
  'requests.blocked': 'De huidige brief is geblokkeerd. Zoek eerst uit waarom.',
  'requests.grant': 'Vraag akkoord',
  'requests.decline': 'Wijs af',
  'task.PhoneRequests': '{count} inwoners willen hun tegoed op een telefoon',
  'task.PhoneRequests.one': 'Een inwoner wil het tegoed op een telefoon',
  'orderKind.sign-in-phone': 'Tegoed op de telefoon van een ingelogde inwoner zetten',
  'note.SignInPhone': '{name} ({clientNumber}) is ingelogd en vraagt hierom. Een eerdere brief en telefoon stoppen.',
  'operation.PhonesOf': 'Bekeek de telefoons van een gezin',
  'operation.ListPhoneRequests': 'Bekeek de verzoeken om een telefoon',
  'operation.GrantPhoneRequest': 'Bereidde een verzoek om een telefoon voor',
  'operation.DeclinePhoneRequest': 'Wees een verzoek om een telefoon af',
  'dossier.PhoneRequest': 'Verzoek om een telefoon',
  'reason.NotInRegister':
    'Volgens de basisregistratie is deze inwoner niet de ouder van iedereen in het gezin. Wijs af, en stuur ' +
    'een brief.',
};
