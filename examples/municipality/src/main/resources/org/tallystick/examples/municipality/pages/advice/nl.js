export default {
  'advice.title': 'Helpt een grootboek hier?',
};
