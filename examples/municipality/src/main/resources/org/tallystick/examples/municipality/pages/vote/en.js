export default {
  'rule.exactly': 'Choose {count} answers.',
  'rule.exactly.one': 'Choose {count} answer.',
  'rule.atMost': 'Choose at most {count} answers.',
  'rule.atMost.one': 'Choose at most {count} answer.',
  'rule.between': 'Choose from {min} to {max} answers.',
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
    'With fewer than {least:number} votes, nothing is counted.',
  'promises.noElection': 'So this is a way to hold a local poll. It is not fit for a statutory election.',
  'promised.secret': 'A vote is secret.',
  'promisedWhy.secret':
    'The voter’s own device locks it. Several organisations share the key, and together they open only the totals. ' +
    'The municipality cannot read a vote on its own.',
  'promised.counted': 'A voter can check that the vote counts.',
  'promisedWhy.counted': 'The code in the letter shows that, also after the poll. It does not show the choice.',
  'promised.right': 'Everybody can check the result.',
  'promisedWhy.right': 'All locked votes are public, with proof that the result is their sum, one for each code.',
  'limit.pressure': 'Voting without pressure.',
  'limitWhy.pressure':
    'Any person who has the letter can vote with it. A voter can be watched, or can sell the letter or a proof of ' +
    'the choice. The first vote is final.',
  'limit.device': 'A safe device and page.',
  'limitWhy.device':
    'A phone or computer with bad software can read or change a vote. So can the organisation that serves the page.',
  'limit.registrar': 'Honest handling of the letters.',
  'limitWhy.registrar':
    'The municipality and its printer know the codes. They could vote for people who stay away, or make extra codes. ' +
    'A voter would then see “already used”. Until its list is destroyed at the close, the municipality could also ' +
    'find out who has voted.',
  'limit.forEver': 'Secrecy for ever.',
  'limitWhy.forEver':
    'The locked votes stay public. If enough organisations keep their part of the key and conspire, they can open ' +
    'them; a future quantum computer could too. Then the only protection is that the list of names is destroyed.',
  'limit.few': 'Secrecy if few people vote, or all choose the same.',
  'limitWhy.few': 'The result then shows what a voter chose. The time at which each code was used is public.',
};
