export default {
  'certificates.title': 'Certificates',
};
