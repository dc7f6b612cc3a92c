export default {
  'advice.title': 'Does a ledger help here?',
};
