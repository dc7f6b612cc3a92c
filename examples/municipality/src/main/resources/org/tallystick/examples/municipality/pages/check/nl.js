export default {
  'check.title': 'Een verklaring controleren',
  'reason.NoChallenge': 'Dit is geen code van een controle. Vraag om de code die met een Q begint.',
};
