export default {
  'advice.title': 'Helpt een grootboek hier?',
  'advice.questions': 'Vragen',
  'advice.examples': 'Drie voorbeelden',
  'advice.lead':
    'Een gedeeld grootboek (een blockchain) kost meer dan een database, en vaak is een database genoeg. Neem één ' +
    'proces in gedachten en beantwoord vijf vragen. Uw antwoorden blijven in deze browser.',
  'advice.five': 'Vijf vragen',
  'advice.open': 'Beantwoord nog {count} vragen voor het advies.',
  'advice.open.one': 'Beantwoord nog één vraag voor het advies.',
  'advice.score': 'Ja op {score} van de 5 vragen; voor een grootboek zijn er minstens {enough} nodig.',
  'advice.why': 'Waarom',
  'advice.instead': 'Zo kan het met een database',
  'advice.further': 'Als u een grootboek neemt: welke soort?',
  'advice.concerns': 'Wat komt er in het proces voor?',
  'advice.networkOpen': 'Beantwoord de twee vragen hierboven om te zien welke soort netwerk past.',
  'advice.on': 'Op de keten',
  'advice.onChain':
    'Alleen wat alle leden voor altijd mogen zien: de regels, rollen, rechten onder pseudoniem, goedkeuringen, ' +
    'totalen, en gezouten hashes van wat elders staat.',
  'advice.beside': 'Naast de keten',
  'advice.costs': 'Wat het vraagt',
  'advice.try': 'Volledig advies voor {name}',
  'answer.yes': 'Ja',
  'answer.no': 'Nee',

  'question.parties': 'Werken er meer dan twee partijen samen?',
  'hint.parties': 'Tel organisaties met eigen belangen, geen afdelingen.',
  'question.owner': 'Is het nodig dat geen van hen het alleen beheert?',
  'hint.owner': 'Antwoord nee als allen één partij, of haar leverancier, als beheerder van de gegevens aanvaarden.',
  'question.truth': 'Is één gedeelde bron van waarheid van belang?',
  'hint.truth': 'Bijvoorbeeld omdat elke partij nu een eigen lijst bijhoudt, en vergelijken tijd kost.',
  'question.order': 'Zijn een onbetwistbare tijd en volgorde van belang?',
  'hint.order': 'Heeft een partij er baat bij een gegeven te wijzigen, weg te laten of te antedateren?',
  'question.rules': 'Is controleerbare uitvoering van de regels van belang?',
  'hint.rules': 'Moet elke partij zelf kunnen nagaan dat budgetten, grenzen en termijnen zijn aangehouden?',
  'question.strangersWrite': 'Mag iedereen schrijven, zonder toelating?',
  'hint.strangersWrite': 'Inwoners die via de pagina’s van een lid handelen, gelden als toegelaten.',
  'question.strangersVerify': 'Moeten buitenstaanders het kunnen controleren, zonder de leden te vertrouwen?',
  'hint.strangersVerify': 'Denk aan een verhuurder, een journalist of een rechter.',

  'concern.persons': 'Gegevens over personen',
  'concern.health': 'Gegevens over gezondheid of zorg',
  'concern.documents': 'Documenten of foto’s',
  'concern.money': 'Betalingen in euro’s',
  'concern.secrets': 'Gegevens die sommige leden niet mogen zien',
  'concern.decisions': 'Besluiten over mensen die een programma neemt',

  'verdict.DATABASE': 'Een database is genoeg',
  'because.DATABASE': 'Bouw dit niet op een grootboek: u zou betalen voor wat u niet nodig hebt.',
  'verdict.LEDGER_OR_DATABASE': 'Een grootboek helpt waarschijnlijk, maar een database kan ook',
  'because.LEDGER_OR_DATABASE':
    'Zolang allen één partij als beheerder aanvaarden, is haar database genoeg, en goedkoper. Een grootboek loont' +
    ' zodra meer organisaties het systeem delen, of los willen zijn van één leverancier.',
  'verdict.LEDGER': 'Een grootboek helpt waarschijnlijk',
  'because.LEDGER': 'De partijen hebben dezelfde gegevens nodig, en geen van hen hoort die alleen te beheren.',

  'topic.parties': 'Meer dan twee partijen',
  'topic.owner': 'Gedeeld beheer',
  'topic.truth': 'Eén bron van waarheid',
  'topic.order': 'Onbetwistbare tijd en volgorde',
  'topic.rules': 'Controleerbare regels',
  'why.parties-yes': 'Hoe meer partijen, hoe meer koppelingen en vergelijkingen een gedeelde administratie bespaart.',
  'why.parties-no':
    'Eén of twee partijen kunnen een foute partij niet overstemmen. Twee kunnen ondertekende berichten ' +
    'uitwisselen; voor een grootboek hebben zij onafhankelijke anderen nodig die een knooppunt draaien.',
  'why.owner-yes':
    'Dit kan een database niet bieden: de beheerder kan haar wijzigen, anderen buitensluiten of failliet gaan.',
  'why.owner-no': 'Met een beheerder die allen aanvaarden vervalt de belangrijkste reden voor een grootboek.',
  'why.truth-yes': 'Alle partijen zien meteen dezelfde gegevens, dus er valt niets meer af te stemmen.',
  'why.truth-no': 'Elke partij kan een eigen administratie houden, en hoeft die niet aan de anderen te tonen.',
  'why.order-yes': 'Op een grootboek kan geen partij in haar eentje een gegeven wijzigen of antedateren.',
  'why.order-no': 'Gegevens die niet te wijzigen zijn, zijn dan alleen een last.',
  'why.rules-yes': 'Op een grootboek voert elk lid dezelfde regels uit, en weigert het wat daartegen ingaat.',
  'why.rules-no': 'Een gewoon programma kan de regels toepassen, en is makkelijker te wijzigen.',

  'instead.always': 'Gebruik één database met reservekopieën, rollen en een logboek van wie wat wijzigde.',
  'instead.parties': 'Geef elke partij eigen toegang, en spreek een formaat voor uitwisseling af.',
  'instead.owner':
    'Breng haar onder bij een neutrale partij of een gezamenlijk orgaan, en geef elke partij geregeld een ' +
    'volledige kopie.',
  'instead.truth': 'Spreek af welk systeem de bron is, en laat de andere daarin lezen in plaats van het te kopiëren.',
  'instead.order': 'Onderteken het logboek, en laat het dagelijks stempelen door een tijdstempeldienst (RFC 3161).',
  'instead.rules': 'Publiceer de regels en het programma, en laat een accountant de berekeningen overdoen.',

  'network.CLOSED': 'Een gesloten netwerk',
  'about.CLOSED':
    'Een poortwachter laat organisaties en personen toe, en verwijdert ze. Rechten gelden per persoon of per rol.',
  'network.HYBRID': 'Een hybride netwerk',
  'about.HYBRID':
    'Een poortwachter laat toe wie schrijft. Buitenstaanders controleren bewijzen, en ankers bij een getuige van ' +
    'buiten verraden een geschiedenis die alle leden samen herschreven.',
  'network.OPEN': 'Een open netwerk',
  'about.OPEN':
    'Er is geen poortwachter, dus tarieven moeten misbruik beperken, en niemand staat voor het geheel in. Dat ' +
    'past zelden bij een publieke taak. Tallystick is gemaakt voor gesloten en hybride netwerken.',
  'right.verify': 'Wie controleert',
  'right.read': 'Wie leest',
  'right.write': 'Wie schrijft',
  'right.all': 'iedereen',
  'right.members': 'wie is toegelaten',
  'read.CLOSED': 'wie is toegelaten; versleutelde gegevens alleen met de sleutel',
  'read.HYBRID': 'iedereen, of alleen wie is toegelaten; versleutelde gegevens alleen met de sleutel',
  'read.OPEN': 'iedereen; versleutelde gegevens alleen met de sleutel',
  'exposed.HYBRID':
    'Pseudoniemen, tijden en bedragen kunnen mensen en geheimen verraden. Laat alleen leden de keten lezen, en ' +
    'geef buitenstaanders bewijzen en ankers.',
  'exposed.OPEN':
    'Iedereen kan een open keten voor altijd lezen, en pseudoniemen, tijden en bedragen kunnen mensen en geheimen' +
    ' verraden. Neem voor dit proces liever een gesloten of hybride netwerk.',

  'beside.always':
    'Lijsten, zoeken en rapporten: in een gewone database die uit de keten wordt gevuld. Geheime sleutels: bij ' +
    'hun eigenaar.',
  'beside.persons':
    'Namen, adressen, BSN’s en rekeningnummers: versleuteld, wisbaar en met een bewaartermijn. De keten krijgt ' +
    'hooguit een hash met willekeurig zout; een kale hash is te raden.',
  'beside.health':
    'Alles over gezondheid, zelfs de uren zorg van één persoon. De keten krijgt toestemming, en totalen per ' +
    'organisatie.',
  'beside.documents':
    'De documenten zelf: in het archief. Een gezouten hash op de keten bewijst dat ze bestonden en niet zijn ' +
    'gewijzigd.',
  'beside.money':
    'De euro’s: bij de bank. De keten legt vast wie wat tegoed heeft; een betaalbestand gaat eruit, en de ' +
    'uitkomst komt terug.',
  'beside.secrets':
    'Wat een lid niet mag zien: versleuteld voor de lezers, of op een apart grootboek. Elk lid met een knooppunt ' +
    'kan de hele keten lezen.',
  'beside.decisions':
    'De motivering van een besluit, en een mens die het kan herzien. Het besluit moet vermelden dat een programma' +
    ' het nam.',

  'cost.nodes':
    'Minstens vier onafhankelijke organisaties die elk een knooppunt draaien, zodat er één kan uitvallen of ' +
    'liegen.',
  'cost.governance': 'Afspraken over wie leden toelaat, wie de regels wijzigt en wie het kan stilzetten.',
  'cost.input': 'Controle op wat erin gaat. Een grootboek bewaart een fout even trouw als de waarheid.',
  'cost.people': 'Papier voor mensen zonder smartphone, en een weg terug voor wie een sleutel kwijtraakt.',

  'example.kindpakket-name': 'Kindpakket',
  'example.kindpakket-what':
    'Gezinnen met een laag inkomen krijgen per kind een budget, en besteden dat bij winkels in de buurt.',
  'example.kindpakket-parties': 'De gemeente, gezinnen, winkels en de bank.',
  'example.kindpakket-owner': 'Eén gemeente kan het beheren.',
  'example.kindpakket-truth': 'Gezin, winkel en gemeente moeten hetzelfde saldo zien.',
  'example.kindpakket-order': 'Een budget mag niet twee keer worden besteed, of na de einddatum.',
  'example.kindpakket-rules': 'Alleen toegelaten winkels, en alleen voor het doel.',
  'example.kindpakket-so':
    'Voor één gemeente is een database genoeg. Het tweede antwoord wordt ja zodra meer gemeenten het systeem ' +
    'delen, of los willen zijn van één leverancier.',
  'example.verrekenen-name': 'Intern verrekenen',
  'example.verrekenen-what':
    'Gemeenten lenen elkaar personeel uit. Werk dat beide kanten aanvaarden, wordt vanzelf een factuur.',
  'example.verrekenen-parties': 'Zeven gemeenten en hun gezamenlijke dienst.',
  'example.verrekenen-owner': 'De gezamenlijke dienst kan het beheren.',
  'example.verrekenen-truth':
    'Budgethouders waren een tiende van hun tijd kwijt aan het vergelijken van contracten, uren en facturen.',
  'example.verrekenen-order': 'Het telt welke afspraken golden toen het werk werd gedaan.',
  'example.verrekenen-rules': 'Geen factuur zonder akkoord van beide kanten, of boven het budget.',
  'example.verrekenen-so':
    'Zolang allen op de gezamenlijke dienst bouwen, is haar database genoeg. Het tweede antwoord wordt ja zodra ' +
    'anderen meedoen, of de leden los willen zijn van één leverancier.',
  'example.zorglog-name': 'Mijn Zorg Log',
  'example.zorglog-what': 'Een kraamverzorgende noteert haar uren, de moeder keurt ze goed, en de verzekeraar betaalt.',
  'example.zorglog-parties': 'Moeders, verzorgenden, zorgorganisaties en verzekeraars.',
  'example.zorglog-owner': 'In de zorgketen is geen partij de sterkste.',
  'example.zorglog-truth': 'Een papieren briefje werd twee keer overgetypt, en na 90 dagen betaald.',
  'example.zorglog-order': 'Uren mogen niet veranderen nadat de moeder ze heeft goedgekeurd.',
  'example.zorglog-rules': 'Nooit meer dan de geïndiceerde uren, en tegen het afgesproken tarief.',
  'example.zorglog-so': 'Een gesloten netwerk past. De uren van elke moeder blijven naast de keten.',
};
