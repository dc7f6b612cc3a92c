export default {
  'letters.title': 'Brieven',
  'letters.due': 'Te versturen brieven',
  'letters.count': '{count} ouders hebben een besluit dat nog in geen brief stond.',
  'letters.count.one': '1 ouder heeft een besluit dat nog in geen brief stond.',
  'letters.noneDue': 'Er hoeven geen brieven uit.',
  'letters.how':
    'Een code is geld. U drukt af, een collega keurt goed, en pas dan werken de codes. Een ander stuurt de ' +
    'controlebrieven.',
  'letters.prepare': 'Maak de brieven',
  'letters.printNow':
    'Druk nu af: de codes worden nergens bewaard. Verstuur de brieven nadat een collega heeft goedgekeurd. ' +
    'Mislukt het afdrukken, wijs de opdracht dan af en maak ze opnieuw.',
  'runs.title': 'Wie drukte wat af',
  'runs.none': 'Er is nog geen afdruk goedgekeurd.',
  'runs.older': 'Ouder',
  'runs.letters': '{count} brieven, door {name}',
  'runs.letters.one': '1 brief, door {name}',
  'runs.printed': 'Afgedrukt op {at:moment}',
  'runs.early': 'Gebruikt voordat de post er kon zijn: {count}',
  'runs.notified': 'Controlebrieven door {name}',
  'runs.notNotified': 'Nog geen controlebrieven',
  'runs.seen': 'Geziene codes: {count}',
  'runs.family': 'Gezin {id}',
  'runs.used': 'gebruikt op {at}',
  'runs.unused': 'niet gebruikt',
  'runs.language': 'Taal',
  'runs.notify': 'Toon de controlebrieven',
  'parents.title': 'Brieven en telefoons',
  'parents.print': 'Maak de brieven',
  'parents.blocked': 'Geblokkeerd',
  'parents.seenBy': 'Code gezien door {names}',
  'parents.notPrinted': 'Geen medewerker heeft de code gezien',
  'parents.used': 'Op een telefoon sinds {at:moment}',
  'parents.unused': 'Niet op een telefoon',
  'parents.lost': 'Brief of telefoon kwijt',
  'parents.sure': 'De brief en de telefoon stoppen meteen',
  'parents.replace': 'Blokkeer en maak een nieuwe brief',
  'parents.block': 'Alleen blokkeren',
  'letter.date': 'Datum',
  'letter.clientNumber': 'Klantnummer',
  'letter.subject': 'Besluit: u krijgt tegoed',
  'letter.greeting': 'Beste {name},',
  'letter.intro': 'Wij hebben besloten dat u dit tegoed krijgt:',
  'letter.grant': '{member}: {amount} ({title})',
  'letter.subjectOfWithdrawal': 'Besluit: uw tegoed is ingetrokken',
  'letter.introOfWithdrawal': 'Wij hebben dit besloten over uw tegoed:',
  'letter.withdrawal': '{member}: ingetrokken ({title})',
  'letter.askWhy': 'Wilt u weten waarom? Vraag een medewerker om uitleg, of om opnieuw te kijken: {help}.',
  'letter.terms': 'Voor {purpose}. Van {first:day} tot en met {last:day}.',
  'letter.schoolCosts': 'kosten van school',
  'letter.scan':
    'Scan dit met de camera van uw telefoon. Of ga naar {address}, kies “Mijn tegoed gebruiken” en vul in:',
  'letter.worksOnce':
    'De code werkt één keer. Geef hem aan niemand. Bewaar deze brief: hiermee blokkeert u een verloren ' +
    'telefoon. Geen telefoon? U kunt een pas of bonnen krijgen.',
  'letter.onYourPhone':
    'U hebt geen nieuwe code nodig. Het tegoed staat op uw telefoon, of u opent het met de code uit onze eerdere ' +
    'brief.',
  'letter.why': 'Waarom krijgt u dit?',
  'letter.rules': 'de regels van de gemeente voor deze regelingen',
  'letter.ground':
    'Dit besluit volgt uit {regulation}. Volgens onze gegevens is uw inkomen {income}% van de bijstandsnorm.',
  'letter.rule': '{title} is voor {minAge} tot en met {maxAge} jaar, bij een inkomen tot {maxIncome}%.',
  'letter.lessAbove': 'Boven {fullIncome}% is het bedrag lager.',
  'letter.byProgram':
    'Een computerprogramma heeft dit besloten op grond van leeftijd en inkomen. U kunt altijd een medewerker ' +
    'vragen om uitleg, of om opnieuw te kijken: {help}.',
  'letter.disagree': 'Bent u het er niet mee eens?',
  'letter.objection':
    'U kunt binnen zes weken bezwaar maken, dus tot en met {until:day}. Dat is gratis. Schrijf uw naam en ' +
    'adres, de datum, om welk besluit het gaat en waarom u het er niet mee eens bent. Zet uw handtekening en ' +
    'stuur het naar {objections}.',
  'letter.closing': 'Met vriendelijke groet, {town}',
  'notice.subject': 'Hebt u onze brief met een code gekregen?',
  'notice.sent':
    'Op {date:day} maakten wij een brief voor u, met een code voor uw tegoed. Hebt u die gekregen en werkt de ' +
    'code? Dan is alles goed.',
  'notice.call': 'Geen brief binnen een week, of heeft een ander de code gebruikt? Laat het ons meteen weten: {help}.',
  'orderKind.print-letters': 'Brieven afdrukken',
  'orderKind.replace-letter': 'Brief vervangen',
  'note.PrintLetters':
    'De opsteller heeft brieven gemaakt: {count}. Met een code die het tegoed van een gezin opent: {codes}. ' +
    'Controleer of ze zijn afgedrukt.',
  'note.LetterToNewAddress': 'Codes voor een gezin waarvan de adressen in de laatste 30 dagen zijn gewijzigd: {count}.',
  'note.ReplaceLetter':
    'De telefoon van een ouder stopt en een nieuwe code opent de tegoeden ({count}). Controleer of de ouder ' +
    'hierom vroeg.',
  'note.LetterFor': 'De brief is voor {name}, klantnummer {clientNumber}.',
  'dossier.PrintRun': 'Afgedrukte brieven',
  'dossier.Notices': 'Controlebrieven',
  'dossier.LetterUse': 'Gebruik van een brief',
  'field.PrintRun.printer': 'Medewerker die afdrukt',
  'field.PrintRun.household': 'Gezin',
  'field.PrintRun.letter': 'Kenmerk',
  'field.PrintRun.decision': 'Besluit',
  'field.envelopes': 'Brief',
  'field.PrintRun.code': 'Sleutel van de code',
  'operation.FindDueLetters': 'Zocht de te versturen brieven',
  'operation.PrepareLetters': 'Maakte brieven',
  'operation.ReplaceLetter': 'Maakte een nieuwe brief',
  'operation.BlockLetter': 'Blokkeerde een brief en de telefoon',
  'operation.OpenNotices': 'Drukte controlebrieven af',
  'operation.LettersOf': 'Bekeek de brieven en telefoons van een gezin',
  'reason.NoLetters': 'Er is geen brief om af te drukken. Ken eerst een tegoed toe, of vervang een geblokkeerde brief.',
  'reason.OwnNotices': 'U hebt deze codes gezien. Vraag een collega de controlebrieven te sturen.',
};
