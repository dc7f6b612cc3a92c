export default {
  'results.title': 'Results',
};
