export default {
  'check.title': 'Check a certificate',
  'reason.NoChallenge': 'This is not the code of a check. Ask to see the code that begins with Q.',
};
