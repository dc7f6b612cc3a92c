export default {
  'rule.exactly': 'Choose {count} answers.',
  'rule.exactly.one': 'Choose {count} answer.',
  'rule.atMost': 'Choose at most {count} answers.',
  'rule.atMost.one': 'Choose at most {count} answer.',
  'rule.between': 'Choose at least {min} and at most {max} answers.',
  'ballot.cost': 'Costs {cost:money}',
  'ballot.budget':
    'The answers with the most votes win, as far as {budget:money} allows. Your own choices may cost more than that.',
  'ballot.blank': 'Blank',
  'ballot.blankMeans': 'I take part, but choose no answer.',
  'ballot.chosen': 'Chosen: {chosen} of {max}',
  'ballot.tooMany': 'You have chosen {count} too many.',
  'ballot.mistake': 'This question is not answered as it should be.',

  'promises.title': 'What we promise, and what we do not',
  'promises.promised': 'What we promise',
  'promises.notPromised': 'What we cannot promise',
  'promises.figures':
    'In this poll {count} organisations share the key, and {threshold} of them are needed to use it. ' +
    'Votes are counted only if there are at least {least:number}.',
  'promises.noElection': 'So this is a way to hold a local poll. It is not fit for a statutory election.',
  'promised.secret': 'A vote is secret.',
  'promisedWhy.secret':
    'The voter’s own device locks it. Several organisations share the key, and together they open only the totals. ' +
    'No organisation can open a locked vote on its own.',
  'promised.counted': 'A voter can check that the vote counts.',
  'promisedWhy.counted': 'The code in the letter shows that, also after the poll. It does not show the choice.',
  'promised.right': 'Everybody can check the result.',
  'promisedWhy.right': 'All locked votes are public, with proof that the result is their sum, one for each code.',
  'promised.open': 'Every intervention is public.',
  'promisedWhy.open':
    'Two officers together can replace a lost or stolen code, or annul the poll with a public reason. The number of ' +
    'cancelled codes is limited and public. They cannot remove a vote, or hide a result.',
  'limit.pressure': 'We cannot prevent pressure on a voter.',
  'limitWhy.pressure':
    'Any person who has the letter can vote with it. A voter can be watched, or can sell the letter or a proof of ' +
    'the choice. The first vote is final.',
  'limit.device': 'A device or a page can be unsafe.',
  'limitWhy.device':
    'A phone or computer with bad software can read or change a vote before it is locked. So can the organisation ' +
    'that serves the page, which is usually the municipality.',
  'limit.registrar': 'The server and the print service must be trusted.',
  'limitWhy.registrar':
    'No officer sees a code. But the municipality’s server and its print service know the codes, and the server has ' +
    'a few spare ones. Their administrators could vote with those, or for another person, who would then see ' +
    '“already used”. Until the list is destroyed at the close, they could find out who has voted.',
  'limit.forEver': 'A vote may not stay secret for ever.',
  'limitWhy.forEver':
    'The locked votes stay public. If enough organisations conspire, during the poll or later with a kept key, they ' +
    'can open each vote. A future quantum computer could too. Then a vote stays secret only if no list or letter ' +
    'ties its code to a name, and no server has noted from which internet address it came.',
  'limit.few': 'The result can give a vote away.',
  'limitWhy.few':
    'That happens if few people vote, or all choose the same. The time at which each code was used is public.',

  'page.problem': 'There is a problem',
  'page.name': 'Vote',
  'page.otherLanguage': 'Nederlands',
  'page.keepsNothing':
    'This page keeps nothing on this device, and never sends your code. ' +
    'The browser’s history may keep the link of a scanned letter.',
  'idle.warning':
    'Are you still there? In one minute this page erases your code and your choices. A vote that was received stays ' +
    'valid.',
  'idle.stay': 'I am still here',

  'code.title': 'Vote with your letter',
  'code.lead': 'Have you voted already? The same code shows whether your vote counts.',
  'code.type': 'Type the code',
  'code.label': 'The code in your letter',
  'code.hint': 'It has 22 letters and digits. Mind capitals and small letters. You may leave out the dashes.',
  'code.continue': 'Continue',
  'scan.title': 'Or scan the letter',
  'scan.how': 'Hold the QR code in front of the camera. The picture stays on this device.',
  'scan.start': 'Start the camera',
  'scan.otherCode': 'This QR code is not that of a voting letter.',
  'scan.failed': 'Scanning has not worked. Try again, or type the code.',
  'notice.finished': 'Your code and your choices are erased from this page. Take your letter with you.',
  'notice.idle': 'Nothing happened for five minutes, so this page has erased the code and the choices.',
  'notice.NOT_A_CODE': 'This is not a whole code. A code has 22 letters and digits.',
  'notice.UNKNOWN_CODE':
    'This code belongs to no poll. Compare it with your letter, capitals too. If it is right, call the number in ' +
    'your letter.',
  'notice.INSECURE': 'This address is not secure. Open the address in your letter, which begins with https.',

  'ballot.until': 'You can vote until {closes:moment}.',
  'ballot.final': 'You can vote only once, and cannot change your vote.',
  'ballot.alone': 'Choose by yourself, on a device that you trust.',
  'ballot.send': 'Send my vote',
  'ballot.stop': 'Stop without voting',
  'waiting.checking': 'Checking your code',
  'waiting.sending': 'Encrypting and sending your vote',
  'waiting.stay': 'This mostly takes a few seconds. Keep this page open.',

  'standing.received': 'Your vote is received',
  'explanation.received':
    'Thank you. Keep your letter: after {closes:moment} the same code shows whether your vote was counted.',
  'standing.otherBallot': 'This code was already used',
  'explanation.otherBallot':
    'The vote that you have just made does not count. An earlier vote with this code does: the first one is final.',
  'standing.used': 'This code is already used',
  'explanation.used': 'There is a vote with this code, and it is final. The votes are counted after {closes:moment}.',
  'standing.counting': 'The votes are being counted',
  'explanation.counting':
    'The poll is closed, and the vote with this code is among those to be counted. Look again later.',
  'standing.counted': 'Your vote was counted',
  'explanation.counted': 'The vote with this code is part of the result. Number of votes in all: {turnout:number}.',
  'standing.void': 'Too few people have voted',
  'explanation.void':
    'The poll needed {least:number} votes, and has {turnout:number}. To keep them secret, none is counted.',
  'standing.failed': 'The poll has no result',
  'explanation.failed': 'Too few organisations have used their part of the key, so the votes could not be counted.',
  'standing.notYetOpen': 'You cannot vote yet',
  'explanation.notYetOpen':
    'The poll is planned to open on {opens:moment}. Keep your letter, and come back once it is open.',
  'standing.tooLate': 'The poll is closed',
  'explanation.tooLate': 'You can no longer vote. There is no vote with this code.',
  'standing.cancelled': 'The poll does not take place',
  'explanation.cancelled': 'It has ended before it opened. If there is a new one, you get a new letter.',
  'standing.codeCancelled': 'This code is cancelled',
  'explanation.codeCancelled':
    'You cannot vote with it. The municipality cancels a code if the letter was lost, stolen or misdelivered, and ' +
    'posts a new code to your registered address. The code of a person who has died is not replaced. Did you not ' +
    'expect this? Then call the number in your letter.',
  'standing.annulled': 'The poll is annulled',
  'explanation.annulled': 'No vote is counted or opened. If there is a new poll, you get a new letter.',
  'outcome.annulment': 'The organiser annulled this poll on {at:moment}, with this reason: “{reason}”',
  'tracker.title': 'Receipt number',
  'tracker.proved':
    'This page has checked the proof that this is vote {number:number} of the poll, cast on {at:moment}.',
  'tracker.means': 'The receipt number does not show the choice. You need not keep it: your code finds it again.',
  'outcome.notYou': 'Did you not cast this vote yourself? Then call the number in your letter.',
  'outcome.finish': 'Finish and erase',
  'outcome.results': 'See the result',

  'failed.check': 'Your code could not be checked',
  'advice.check': 'No vote has been sent. If this keeps happening, call the number in your letter.',
  'retry.check': 'Try again',
  'failed.send': 'Your vote is not confirmed',
  'advice.send':
    'Sending again is safe: a vote never counts twice. You can also enter your code later, to see whether the vote ' +
    'has arrived after all.',
  'retry.send': 'Send the same vote again',
  'failure.UNREACHABLE': 'No server answers. Check your connection.',
  'failure.BAD_PROOF': 'The servers do not prove that this is the real poll, so this page does not go on.',
  'failure.RECOVERY_NOT_ACCEPTED':
    'The servers were replaced after a breakdown. Ask the municipality for the new address of this page.',
  'failure.UNCONFIRMED': 'No server has given proof that your vote has arrived.',
  'failure.NOT_OPEN_YET': 'The servers say that the poll is not open yet.',
  'failure.CLOSED': 'The servers say that the poll has closed, so your vote came too late.',
  'failure.CANCELLED': 'The servers say that this code has just been cancelled. A new code comes by post.',
  'failure.TOO_MANY_TRIES':
    'The servers have seen too many false votes with this code. Try later, or call the number in your letter.',
};
