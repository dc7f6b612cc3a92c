export default {
  'certificates.title': 'Verklaringen',
};
