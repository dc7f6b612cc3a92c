export default {
  'polls.title': 'Polls',
};
