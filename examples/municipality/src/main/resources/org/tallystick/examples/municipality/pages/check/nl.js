export default {
  'check.title': 'Een verklaring controleren',
};
