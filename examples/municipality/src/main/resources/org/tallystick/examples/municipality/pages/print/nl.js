export default {
  title: 'Brievenbus van de demo',
  lead: 'Dit zijn de brieven die inwoners per post krijgen. In een echte gemeente kan alleen de printdienst ze openen.',
  to: 'Naam of adres',
  search: 'Zoek',
  count: '{count} brieven',
  'count.one': '1 brief',
  none: 'Er zijn geen brieven aangekomen.',
  more: 'Dit zijn de nieuwste. Zoek om andere te vinden.',
  open: 'Open',
};
