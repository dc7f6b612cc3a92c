export default {
  'letters.title': 'Letters',
  'letters.due': 'Letters to send',
  'letters.count': '{count} parents have a decision that no letter has told them.',
  'letters.count.one': '1 parent has a decision that no letter has told.',
  'letters.noneDue': 'No letters are due.',
  'letters.how':
    'A code is money. You print, a colleague approves, and only then the codes work. Another officer sends the ' +
    'notices.',
  'letters.prepare': 'Make the letters',
  'letters.printNow':
    'Print now: the codes are stored nowhere. Post the letters once a colleague has approved. If printing fails, ' +
    'reject the order and make them again.',
  'runs.title': 'Who printed what',
  'runs.none': 'No printing has been approved yet.',
  'runs.older': 'Older',
  'runs.letters': '{count} letters, by {name}',
  'runs.letters.one': '1 letter, by {name}',
  'runs.printed': 'Printed on {at:moment}',
  'runs.early': 'Used before the post could arrive: {count}',
  'runs.notified': 'Notices by {name}',
  'runs.notNotified': 'No notices yet',
  'runs.seen': 'Codes seen: {count}',
  'runs.family': 'Family {id}',
  'runs.used': 'used on {at}',
  'runs.unused': 'not used',
  'runs.language': 'Language',
  'runs.notify': 'Show the notices',
  'parents.title': 'Letters and phones',
  'parents.print': 'Make the letters',
  'parents.blocked': 'Blocked',
  'parents.seenBy': 'Code seen by {names}',
  'parents.notPrinted': 'No officer has seen the code',
  'parents.used': 'On a phone since {at:moment}',
  'parents.unused': 'Not on a phone',
  'parents.lost': 'Letter or phone lost',
  'parents.sure': 'The letter and the phone stop at once',
  'parents.replace': 'Block, and make a new letter',
  'parents.block': 'Only block',
  'letter.date': 'Date',
  'letter.clientNumber': 'Client number',
  'letter.subject': 'Decision: you get credit',
  'letter.greeting': 'Dear {name},',
  'letter.intro': 'We have decided that you get this credit:',
  'letter.grant': '{member}: {amount} ({title})',
  'letter.subjectOfWithdrawal': 'Decision: your credit is withdrawn',
  'letter.introOfWithdrawal': 'We have decided this about your credit:',
  'letter.withdrawal': '{member}: withdrawn ({title})',
  'letter.askWhy': 'Would you like to know why? Ask a member of staff to explain, or to look again: {help}.',
  'letter.terms': 'For {purpose}. From {first:day} up to and including {last:day}.',
  'letter.schoolCosts': 'school costs',
  'letter.scan': 'Scan this with your phone’s camera. Or go to {address}, choose “Use my credit” and enter:',
  'letter.worksOnce':
    'The code works once. Give it to nobody, and keep this letter: it can block a lost phone. No phone? You can' +
    ' get a card or coupons.',
  'letter.onYourPhone':
    'You need no new code. The credit is on your phone, or opens with the code of our earlier letter.',
  'letter.why': 'Why do you get this?',
  'letter.rules': 'the town’s rules for these schemes',
  'letter.ground':
    'This decision follows from {regulation}. By our records your income is {income}% of the social assistance ' +
    'norm.',
  'letter.rule': '{title} is for ages {minAge} to {maxAge}, with an income up to {maxIncome}%.',
  'letter.lessAbove': 'Above {fullIncome}% the amount is lower.',
  'letter.byProgram':
    'A computer program decided this from age and income. You can always ask a person to explain it or to look ' +
    'again: {help}.',
  'letter.disagree': 'Do you disagree?',
  'letter.objection':
    'You can object within six weeks, so up to and including {until:day}. It is free. Write your name and ' +
    'address, the date, which decision you mean and why you disagree. Sign it, and send it to {objections}.',
  'letter.closing': 'Kind regards, {town}',
  'notice.subject': 'Did you get our letter with a code?',
  'notice.sent':
    'On {date:day} we made a letter for you, with a code for your credit. Did you get it, and does the code ' +
    'work? Then all is well.',
  'notice.call': 'No letter within a week, or has somebody else used the code? Tell us at once: {help}.',
  'orderKind.print-letters': 'Print letters',
  'orderKind.replace-letter': 'Replace a letter',
  'note.PrintLetters':
    'The preparer has made letters: {count}. With a code that opens a family’s credit: {codes}. Check that they ' +
    'are printed.',
  'note.LetterToNewAddress': 'Codes for a family whose addresses have changed in the last 30 days: {count}.',
  'note.ReplaceLetter':
    'A parent’s phone stops, and a new code opens the rights ({count}). Check that the parent asked for this.',
  'note.LetterFor': 'The letter is for {name}, client number {clientNumber}.',
  'dossier.PrintRun': 'Printed letters',
  'dossier.Notices': 'Notices of letters',
  'dossier.LetterUse': 'Use of a letter',
  'field.PrintRun.printer': 'Officer who prints',
  'field.PrintRun.household': 'Family',
  'field.PrintRun.letter': 'Number',
  'field.PrintRun.decision': 'Decision',
  'field.envelopes': 'Letter',
  'field.PrintRun.code': 'Key of the code',
  'operation.FindDueLetters': 'Looked for the letters that are due',
  'operation.PrepareLetters': 'Made letters',
  'operation.ReplaceLetter': 'Made a new letter',
  'operation.BlockLetter': 'Blocked a letter and its phone',
  'operation.OpenNotices': 'Printed notices',
  'operation.LettersOf': 'Looked at a family’s letters and phones',
  'reason.NoLetters': 'There is no letter to print. Grant a right first, or replace a blocked letter.',
  'reason.OwnNotices': 'You have seen these codes. Ask a colleague to send the notices.',
};
