export default {
  title: 'Letterbox of the demo',
  lead: 'These are the letters that residents get by post. In a real town only the print service can open them.',
  to: 'Name or address',
  search: 'Search',
  count: '{count} letters',
  'count.one': '1 letter',
  none: 'No letters have arrived.',
  more: 'These are the newest. Search to find others.',
  open: 'Open',
};
