export default {
  'figures.title': 'Grafieken',
  'figures.week': 'Week tot en met',
  'figures.notBegun': 'De grafieken beginnen op {first:day}.',
  'budget.title': '{title}: het budget',
  'budget.budget': 'Budget',
  'budget.granted': 'Toegekend',
  'budget.spent': 'Besteed',
  'budget.expected': 'Verwacht',
  'budget.byTheEnd': 'Verwacht op {last:day}: {likely:money}, met een marge van {low:money} tot {high:money}.',
  'budget.method':
    'De verwachting trekt het gemiddelde van de laatste acht hele weken door, met een marge van de rustigste tot ' +
    'de drukste week, en stopt bij wat is toegekend. Ze kent geen seizoenen en geen latere toekenningen.',
  'budget.tooEarly': 'Na twee hele weken volgt een verwachting.',
  'use.title': 'Gebruik per week',
  'use.explained': 'Wat houders hebben betaald, min terugbetalingen. De laatste week is misschien nog niet om.',
  'activations.title': 'Activeringen',
  'activations.rights': 'Toegekend',
  'activations.activated': 'Geactiveerd op een telefoon',
  'activations.now':
    'Toegekend: {rights:number}. Op een telefoon: {activated:number}. Gebruikt, ook op papier: {used:number}.',
};
