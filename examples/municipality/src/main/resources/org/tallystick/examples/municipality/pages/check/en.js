export default {
  'check.title': 'Check a certificate',
};
