export default {
  'notary.title': 'Notary',
};
