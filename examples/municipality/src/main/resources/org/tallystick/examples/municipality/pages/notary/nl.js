export default {
  'notary.title': 'Notaris',
};
