export default {
  'vote.title': 'Stemmen',
};
