export default {
  'rule.exactly': 'Kies {count} antwoorden.',
  'rule.exactly.one': 'Kies {count} antwoord.',
  'rule.atMost': 'Kies hoogstens {count} antwoorden.',
  'rule.atMost.one': 'Kies hoogstens {count} antwoord.',
  'rule.between': 'Kies {min} tot en met {max} antwoorden.',
  'ballot.cost': 'Kost {cost:money}',
  'ballot.budget':
    'De antwoorden met de meeste stemmen winnen, zolang ze passen in {budget:money}. Uw eigen keuze mag meer kosten.',
  'ballot.blank': 'Blanco',
  'ballot.blankMeans': 'Ik doe mee, maar kies geen antwoord.',
  'ballot.chosen': 'Gekozen: {chosen} van {max}',
  'ballot.tooMany': 'U hebt er {count} te veel gekozen.',
  'ballot.mistake': 'Deze vraag is nog niet goed ingevuld.',

  'promises.title': 'Wat wij beloven, en wat niet',
  'promises.promised': 'Dit beloven wij',
  'promises.notPromised': 'Dit kunnen wij niet beloven',
  'promises.figures':
    'Bij deze peiling delen {count} organisaties de sleutel. Er zijn er {threshold} nodig om hem te gebruiken. ' +
    'Bij minder dan {least:number} stemmen wordt er niets geteld.',
  'promises.noElection': 'Dit is dus geschikt voor een lokale peiling, en niet voor een wettelijke verkiezing.',
  'promised.secret': 'Een stem is geheim.',
  'promisedWhy.secret':
    'Het apparaat van de stemmer zet de stem op slot. Meerdere organisaties delen de sleutel, en samen openen zij ' +
    'alleen de totalen. De gemeente kan in haar eentje geen stem lezen.',
  'promised.counted': 'Een stemmer kan nagaan dat de stem meetelt.',
  'promisedWhy.counted': 'De code uit de brief laat dat zien, ook na de peiling. De keuze is daarbij niet te zien.',
  'promised.right': 'Iedereen kan de uitslag controleren.',
  'promisedWhy.right':
    'Alle stemmen zijn openbaar, op slot. Er is bewijs dat de uitslag hun optelsom is, met één stem per code.',
  'limit.pressure': 'Stemmen zonder druk.',
  'limitWhy.pressure':
    'Wie de brief heeft, kan ermee stemmen. Een ander kan meekijken, en een stemmer kan de brief of een bewijs van ' +
    'de keuze verkopen. De eerste stem is definitief.',
  'limit.device': 'Een veilig apparaat en een veilige pagina.',
  'limitWhy.device':
    'Een telefoon of computer met foute software kan een stem lezen of veranderen. De organisatie die de pagina ' +
    'aanbiedt kan dat ook.',
  'limit.registrar': 'Eerlijke omgang met de brieven.',
  'limitWhy.registrar':
    'De gemeente en de drukker kennen de codes. Zij zouden kunnen stemmen voor wie niet meedoet, of extra codes ' +
    'kunnen maken. Een stemmer ziet dan “al gebruikt”. Tot de lijst bij de sluiting is vernietigd, zou de gemeente ' +
    'ook kunnen nagaan wie heeft gestemd.',
  'limit.forEver': 'Geheim voor altijd.',
  'limitWhy.forEver':
    'De stemmen blijven openbaar, op slot. Als genoeg organisaties hun deel van de sleutel bewaren en samenspannen, ' +
    'kunnen zij ze openen. Een toekomstige kwantumcomputer kan dat ook. Dan helpt alleen nog dat de lijst met namen ' +
    'is vernietigd.',
  'limit.few': 'Geheim als weinig mensen stemmen, of als iedereen hetzelfde kiest.',
  'limitWhy.few': 'De uitslag laat dan zien wat een stemmer koos. Wanneer elke code is gebruikt, is openbaar.',
};
