export default {
  'polls.title': 'Peilingen',
};
