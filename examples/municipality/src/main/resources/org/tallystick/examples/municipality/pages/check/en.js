export default {
  'check.title': 'Check a certificate',
  'check.offer': 'Read the QR code',
  'check.camera': 'Scan with the camera',
  'check.photo': 'Or choose a photo or a file',
  'check.paste': 'Or paste its text',
  'check.text': 'The text of the certificate',
  'check.submit': 'Check',
  'check.reading': 'Reading…',
  'check.stop': 'Stop',
  'check.wipe': 'Clear the screen',
  'check.stale': 'The lists are {age}. It may have been revoked since.',

  'verdict.VALID': 'Valid as of {asOf:moment}: {title} from {issuer}, {whom}.',
  'verdict.REVOKED': 'Not valid as of {asOf:moment}: the issuer has revoked {certificate}.',
  'verdict.EXPIRED': 'Not valid: {certificate} has expired.',
  'verdict.NOT_YET_VALID': 'Not valid yet: {certificate} is dated {from:moment}, so look at the clock of this device.',
  'verdict.KEY_STOLEN':
    'Not valid as of {asOf:moment}: it was signed with a stolen key, so its holder must ask for a new one.',
  'verdict.FORGED': 'Not valid: this certificate was changed, or its issuer never signed it.',
  'verdict.OUTSIDE_TERMS': 'Not valid: the key that signed this certificate was not allowed to issue it.',
  'verdict.UNKNOWN':
    'Not valid as of {asOf:moment}: its issuer or kind is unknown, so try newer lists if it is very new.',
  'verdict.NOT_THE_HOLDER':
    'Not proven: this is not the holder’s answer to your code, so it may be a copy or another person’s.',
  'verdict.UNREADABLE': 'Not valid: this is not a certificate, or a part of it is missing.',
  'certificate.this': 'this certificate',
  'certificate.of': 'this certificate ({names})',
  'whom.NAMED': 'for {names}; compare that with an identity card',
  'whom.PROVEN': 'for the person whose phone has answered your code',
  'whom.provenAndNamed': 'for {names}, whose phone has answered your code',
  'whom.NOT_SHOWN': 'but it does not show whose it is',
  'value.yes': 'yes',
  'value.no': 'no',
  'value.notAtIssue': 'no, not on the day of issue',
  'fact.issued': 'Issued',
  'fact.ends': 'Ends',

  'challenge.title': 'Is it really theirs?',
  'challenge.why':
    'A QR code can be copied. A certificate on a phone can prove that it is the original, without showing a name.',
  'challenge.ask': 'Ask for proof',
  'challenge.step1': 'Let the holder scan or type this code on their phone.',
  'challenge.step2': 'Read the QR code that the phone then shows, within ten minutes.',
  'challenge.scan': 'Scan the answer',
  'challenge.cancel': 'Check without proof',

  'lists.age': 'The lists of issuers and revocations are {age}: as of {time:moment}, block {height:number}.',
  'lists.stale': 'Later revocations are not known here.',
  'lists.offline': 'Newer lists cannot be fetched now. You can go on checking.',
  'lists.rejected':
    'The lists that were offered are damaged, too old or of another ledger. The earlier ones stay in use.',
  'lists.clockBehind': 'The clock of this device is behind. Set it right, or an expired certificate may pass.',
  'lists.renew': 'Fetch newer lists',
  'lists.save': 'Save only the lists',
  'lists.fileName': 'lists.proof',
  'age.seconds': 'less than a minute old',
  'age.minutes': '{count} minutes old',
  'age.minutes.one': '{count} minute old',
  'age.hours': '{count} hours old',
  'age.hours.one': '{count} hour old',
  'age.days': '{count} days old',
  'age.days.one': '{count} day old',

  'privacy.title': 'The check stays with you',
  'privacy.served':
    'This page checks on your device, also without internet. It sends and keeps nothing of a certificate.',
  'privacy.saved': 'This saved copy never connects. It keeps nothing of a certificate.',
  'saved.save': 'Save this page',
  'saved.fileName': 'check-a-certificate.html',
  'saved.newer': 'Use newer lists from a file',
  'saved.taken': 'These lists are in use until you close the page.',
  'ledger.question': 'Whom does this page trust?',
  'ledger.explanation':
    'Only lists that the members of this ledger have signed. Compare its id with another source, such as ' +
    'another member.',
  'ledger.name': 'Ledger',
  'ledger.id': 'Id',

  'reason.NoChallenge': 'This is not the code of a check. Ask to see the code that begins with Q.',
  'reason.ChallengeOver':
    'Your code is more than ten minutes old. Choose “Check without proof”, and then ask for proof again.',
  'reason.OlderKnowledge': 'The lists that were offered are older than those in use, so they were not taken.',
};
