export default {
  'results.title': 'Uitslagen',
};
