export default {
  'advice.title': 'Does a ledger help here?',
  'advice.questions': 'Questions',
  'advice.examples': 'Three examples',
  'advice.lead':
    'A shared ledger (a blockchain) costs more than a database, and often a database is enough. Think of one ' +
    'process, and answer five questions. Your answers stay in this browser.',
  'advice.five': 'Five questions',
  'advice.open': 'Answer {count} more questions to get the advice.',
  'advice.open.one': 'Answer one more question to get the advice.',
  'advice.score': 'Yes to {score} of the 5 questions; a ledger takes at least {enough}.',
  'advice.why': 'Why',
  'advice.instead': 'How to do it with a database',
  'advice.further': 'If you take a ledger: which kind?',
  'advice.concerns': 'What does the process involve?',
  'advice.networkOpen': 'Answer the two questions above to see which kind of network fits.',
  'advice.on': 'On the chain',
  'advice.onChain':
    'Only what all members may see for ever: the rules, roles, rights under pseudonyms, approvals, totals, and ' +
    'salted hashes of what is kept elsewhere.',
  'advice.beside': 'Beside the chain',
  'advice.costs': 'What it takes',
  'advice.try': 'Full advice for {name}',
  'answer.yes': 'Yes',
  'answer.no': 'No',

  'question.parties': 'Do more than two parties work together?',
  'hint.parties': 'Count organisations with interests of their own, not departments.',
  'question.owner': 'Should no single one of them run it?',
  'hint.owner': 'Answer no if all would accept one party, or its supplier, as the keeper of the records.',
  'question.truth': 'Does one shared source of truth matter?',
  'hint.truth': 'For instance because each party now keeps its own list, and time goes into comparing them.',
  'question.order': 'Do indisputable time and order of records matter?',
  'hint.order': 'Would a party gain by changing, dropping or backdating a record?',
  'question.rules': 'Does verifiable execution of the rules matter?',
  'hint.rules': 'Must each party be able to see for itself that budgets, limits and terms were kept?',
  'question.strangersWrite': 'May anyone write, without being admitted?',
  'hint.strangersWrite': 'Residents who act through a member’s pages count as admitted.',
  'question.strangersVerify': 'Must outsiders be able to verify it, without trusting the members?',
  'hint.strangersVerify': 'Think of a landlord, a journalist or a court.',

  'concern.persons': 'Data about persons',
  'concern.health': 'Data about health or care',
  'concern.documents': 'Documents or photos',
  'concern.money': 'Payments in euros',
  'concern.secrets': 'Data that some members must not see',
  'concern.decisions': 'Decisions about people that a program takes',

  'verdict.DATABASE': 'A database is enough',
  'because.DATABASE': 'Do not build this on a ledger: you would pay for what you do not need.',
  'verdict.LEDGER_OR_DATABASE': 'A ledger probably helps, but a database can do',
  'because.LEDGER_OR_DATABASE':
    'As long as all accept one party as the keeper, its database is enough, and cheaper. A ledger pays once ' +
    'several organisations share the system, or want to be free of one supplier.',
  'verdict.LEDGER': 'A ledger probably helps',
  'because.LEDGER': 'The parties need the same records, and none of them should keep those alone.',

  'topic.parties': 'More than two parties',
  'topic.owner': 'Shared control',
  'topic.truth': 'One source of truth',
  'topic.order': 'Indisputable time and order',
  'topic.rules': 'Verifiable rules',
  'why.parties-yes': 'The more parties, the more links and comparisons a shared record saves.',
  'why.parties-no':
    'One or two parties cannot outvote a faulty one. Two can exchange signed messages; for a ledger they need ' +
    'independent others to run nodes.',
  'why.owner-yes': 'This is what a database cannot give: its keeper can change it, shut others out, or go bankrupt.',
  'why.owner-no': 'A keeper that all accept takes away the main reason for a ledger.',
  'why.truth-yes': 'All parties see the same records at once, so nothing is left to reconcile.',
  'why.truth-no': 'Each party can keep its own records, and need not show them to the others.',
  'why.order-yes': 'On a ledger no party can change or backdate a record alone.',
  'why.order-no': 'Records that cannot be changed are then only a burden.',
  'why.rules-yes': 'On a ledger every member runs the same rules, and refuses what breaks them.',
  'why.rules-no': 'An ordinary program can apply the rules, and is easier to change.',

  'instead.always': 'Use one database with backups, roles, and a log of who changed what.',
  'instead.parties': 'Give each party its own access, and an agreed format for exchange.',
  'instead.owner': 'Put it with a neutral party or a joint body, and give every party a regular full copy.',
  'instead.truth': 'Agree which system is the source, and let the others read it instead of copying it.',
  'instead.order': 'Sign the log, and have it stamped daily by a time-stamping authority (RFC 3161).',
  'instead.rules': 'Publish the rules and the program, and let an auditor repeat the calculations.',

  'network.CLOSED': 'A closed network',
  'about.CLOSED': 'A gatekeeper admits and removes organisations and persons. Rights are given per person or per role.',
  'network.HYBRID': 'A hybrid network',
  'about.HYBRID':
    'A gatekeeper admits those who write. Outsiders check proofs, and anchors with an outside witness expose a ' +
    'history that all members rewrote together.',
  'network.OPEN': 'An open network',
  'about.OPEN':
    'There is no gatekeeper, so fees must limit abuse, and no one answers for the whole. That seldom fits a ' +
    'public task. Tallystick is made for closed and hybrid networks.',
  'right.verify': 'Who verifies',
  'right.read': 'Who reads',
  'right.write': 'Who writes',
  'right.all': 'anyone',
  'right.members': 'those who are admitted',
  'read.CLOSED': 'those who are admitted; encrypted data only with its key',
  'read.HYBRID': 'anyone, or only those who are admitted; encrypted data only with its key',
  'read.OPEN': 'anyone; encrypted data only with its key',
  'exposed.HYBRID':
    'Pseudonyms, times and amounts can give people and secrets away. Let only members read the chain, and give ' +
    'outsiders proofs and anchors.',
  'exposed.OPEN':
    'Anyone can read an open chain for ever, and pseudonyms, times and amounts can give people and secrets away. ' +
    'For this process, take a closed or hybrid network instead.',

  'beside.always':
    'Lists, searches and reports: in an ordinary database that is filled from the chain. Private keys: with their' +
    ' owners.',
  'beside.persons':
    'Names, addresses, citizen service numbers and bank accounts: encrypted, erasable, and with a term. The chain' +
    ' gets at most a hash with a random salt; a plain hash can be guessed.',
  'beside.health':
    'All about health, even the hours of care of one person. The chain gets consent, and totals per organisation.',
  'beside.documents':
    'The documents themselves: in the archive. A salted hash on the chain proves that they existed, and have not ' +
    'changed.',
  'beside.money':
    'The euros: at the bank. The chain records who is owed what; a payment file goes out, and its result comes ' +
    'back.',
  'beside.secrets':
    'What a member must not see: encrypted for its readers, or on a separate ledger. Every member with a node can' +
    ' read the whole chain.',
  'beside.decisions':
    'The reasons for a decision, and a person who can review it. The decision must say that a program took it.',

  'cost.nodes': 'At least four independent organisations that each run a node, so that one can fail or lie.',
  'cost.governance': 'Agreements on who admits members, who changes the rules, and who can stop it.',
  'cost.input': 'Checks on what goes in. A ledger keeps a mistake as faithfully as the truth.',
  'cost.people': 'Paper for people without a smartphone, and a way back in for those who lose their key.',

  'example.kindpakket-name': 'Kindpakket',
  'example.kindpakket-what': 'Families with a low income get a budget for each child, and spend it in local shops.',
  'example.kindpakket-parties': 'The municipality, families, shops and the bank.',
  'example.kindpakket-owner': 'One municipality could run it.',
  'example.kindpakket-truth': 'Family, shop and municipality must see the same balance.',
  'example.kindpakket-order': 'A budget must not be spent twice, or after its end.',
  'example.kindpakket-rules': 'Only admitted shops, and only for the purpose.',
  'example.kindpakket-so':
    'For one municipality a database is enough. The second answer becomes yes once several share the system, or ' +
    'want to be free of one supplier.',
  'example.verrekenen-name': 'Intern verrekenen',
  'example.verrekenen-what':
    'Municipalities lend one another staff. Work that both sides accept becomes an invoice by itself.',
  'example.verrekenen-parties': 'Seven municipalities and their joint service.',
  'example.verrekenen-owner': 'The joint service could run it.',
  'example.verrekenen-truth': 'Budget holders spent a tenth of their time matching contracts, hours and invoices.',
  'example.verrekenen-order': 'It matters which terms held when the work was done.',
  'example.verrekenen-rules': 'No invoice without both acceptances, or above the budget.',
  'example.verrekenen-so':
    'While all rely on the joint service, its database is enough. The second answer becomes yes once others join,' +
    ' or the members want to be free of one supplier.',
  'example.zorglog-name': 'Mijn Zorg Log',
  'example.zorglog-what': 'A maternity carer logs her hours, the mother accepts them, and the insurer pays.',
  'example.zorglog-parties': 'Mothers, carers, care organisations and insurers.',
  'example.zorglog-owner': 'In the chain of care no party is the strongest.',
  'example.zorglog-truth': 'A paper slip was typed over twice, and paid after 90 days.',
  'example.zorglog-order': 'Hours must not change after the mother has accepted them.',
  'example.zorglog-rules': 'Never more than the indicated hours, and at the agreed rate.',
  'example.zorglog-so': 'A closed network fits. The hours of each mother stay beside the chain.',
};
