export default {
  'vote.title': 'Vote',
};
