export default {
  'figures.title': 'Charts',
  'figures.week': 'Week until',
  'figures.notBegun': 'The charts begin on {first:day}.',
  'budget.title': '{title}: the budget',
  'budget.budget': 'Budget',
  'budget.granted': 'Granted',
  'budget.spent': 'Spent',
  'budget.expected': 'Expected',
  'budget.byTheEnd': 'Expected by {last:day}: {likely:money}, with a band from {low:money} to {high:money}.',
  'budget.method':
    'The forecast continues the average of the last eight whole weeks, with a band from the quietest to the ' +
    'busiest of them, and stops at what has been granted. It knows no seasons and no later grants.',
  'budget.tooEarly': 'A forecast follows after two whole weeks.',
  'use.title': 'Use by week',
  'use.explained': 'What holders have paid, less refunds. The last week may not be over yet.',
  'activations.title': 'Activations',
  'activations.rights': 'Granted',
  'activations.activated': 'Activated on a phone',
  'activations.now': 'Granted: {rights:number}. On a phone: {activated:number}. Used, also on paper: {used:number}.',
};
