export default {
  'list.tab': 'Peilingen',
  'list.title': 'Peilingen en uitslagen',
  'list.lead': 'Kies een peiling om de uitslag te zien. U kunt elke uitslag zelf controleren.',
  'list.none': 'Er zijn nog geen peilingen.',
  'list.missing': '{count:number} peilingen ontbreken, omdat hun cijfers niet bewezen zijn. Probeer het later opnieuw.',
  'list.missing.one': '{count} peiling ontbreekt, omdat de cijfers niet bewezen zijn. Probeer het later opnieuw.',
  'list.period': 'Van {opens:day} tot {closes:day}',
  'list.turnout': '{count:number} van de {size:number} mensen hebben gestemd.',
  'list.turnout.one': '{count} van de {size:number} mensen heeft gestemd.',

  'standing.PREPARING': 'In voorbereiding',
  'standing.SOON': 'Opent binnenkort',
  'standing.OPEN': 'Open',
  'standing.COUNTING': 'Wordt geteld',
  'standing.COUNTED': 'Uitslag',
  'standing.VOID': 'Te weinig stemmen',
  'standing.WITHDRAWN': 'Ingetrokken',
  'standing.FAILED': 'Geen uitslag',
  'standing.ANNULLED': 'Nietig verklaard',

  'poll.title': 'Peiling',
  'poll.PREPARING': 'Deze peiling wordt voorbereid. Stemmen kan volgens plan vanaf {opens:moment}.',
  'poll.SOON': 'U kunt stemmen van {opens:moment} tot {deadline:moment}.',
  'poll.OPEN': 'U kunt stemmen tot {deadline:moment}. Er is geen tussenstand: de stemmen blijven versleuteld.',
  'poll.COUNTING': 'Het stemmen is voorbij. De uitslag verschijnt zodra genoeg organisaties het totaal hebben geopend.',
  'poll.COUNTED': 'Stemmen kon van {opens:day} tot {closes:day}. Deze uitslag is definitief.',
  'poll.VOID':
    'Deze peiling heeft geen uitslag: er waren {least:number} stemmen nodig. De stemmen blijven dicht en geheim.',
  'poll.WITHDRAWN': 'Deze peiling is ingetrokken voordat iemand kon stemmen.',
  'poll.FAILED':
    'Deze peiling heeft geen uitslag. Ze ging niet op tijd open, of te weinig organisaties openden het totaal.',
  'poll.ANNULLED': 'Deze peiling heeft geen uitslag. De stemmen blijven dicht en geheim.',
  'poll.annulment': 'De organisator heeft deze peiling op {at:moment} nietig verklaard, met deze reden: ‘{reason}’',
  'poll.annulledLate': 'Het tellen was al begonnen. De uitslag blijft daarom openbaar.',
  'poll.cancelled':
    'Geblokkeerde codes: {cancelled:number} van hoogstens {spares:number}. De lijst heeft zoveel reservecodes, om ' +
    'verloren of gestolen brieven te vervangen. Blokkeren verwijdert nooit een stem.',
  'poll.vote': 'Stem met de code uit uw brief',
  'poll.ballots': 'Gestemd',
  'poll.letters': 'Uitgenodigd',
  'poll.turnout': 'Opkomst',
  'poll.unproven': 'Het bewijs bij de cijfers klopt niet. Daarom toont deze pagina ze niet.',
  'reason.NoPollHere': 'Op dit adres staat geen peiling.',

  'chart.option': 'Keuze',
  'chart.votes': 'Stemmen',
  'chart.blank': 'Blanco',
  'chart.several': 'Een stemmer mocht tot {max} keuzes maken. Samen kunnen de delen dus meer dan 100% zijn.',
  'chart.winners': '{count} plannen winnen. Ze kosten {spent} van het budget van {amount}.',
  'chart.winners.one': '{count} plan wint. Het kost {spent} van het budget van {amount}.',
  'chart.rule':
    'Meeste stemmen eerst; bij gelijke stand het goedkoopste. Een plan zonder stemmen, of dat niet past, valt af.',
  'chart.wins': 'Wint',
  'chart.cost': 'Kost {cost}',
  'chart.left': 'Kost {cost}; {left} over',

  'origin.title': 'Waar deze cijfers vandaan komen',
  'origin.organiser': 'Deze peiling wordt gehouden door {name}.',
  'origin.trustees':
    'De sleutel van de stemmen is verdeeld over {names}. Er zijn er {threshold} nodig om hem te gebruiken.',
  'origin.proved':
    'Uw browser heeft gecontroleerd dat {names} voor deze cijfers tekenden, naar de stand van {time:moment}.',
  'origin.recovery': 'Het bewijs loopt via een herstel van het grootboek na blok {height}, dat u hebt aanvaard.',

  'yourself.title': 'Controleer het zelf',
  'yourself.lead':
    'Uw browser haalt alle versleutelde stemmen op, controleert ze en telt ze op. Hij kan er geen van lezen.',
  'yourself.button': 'Controleer in deze browser',
  'others.title': 'Download de bestanden en gebruik een ander programma',
  'others.files':
    'U hoeft deze pagina niet te vertrouwen. Het verslag bevat alle stemmen; het bewijs koppelt het aan het grootboek.',
  'others.growing':
    'Dit verslag groeit nog. De twee bestanden passen alleen bij elkaar als er intussen niets bij kwam.',
  'others.record': 'Download het verslag',
  'others.proof': 'Download het bewijs',
  'others.belenios':
    'Twee programma’s van anderen lezen dit formaat, Belenios. Start ze in een map met alleen het verslag:',
  'others.limits': 'Gebruik ze allebei: versie 3.0 van het eerste telt de stemmen niet na, en het tweede is traag.',
  'others.ours':
    'Ons programma is sneller en controleert ook het bewijs. Alleen dat toont dat geen sleutelhouder knoeide:',
  'others.chain':
    'Vraag het bestand trust.json aan een van de andere organisaties. Het kenmerk van het grootboek moet zijn:',
  'others.page': 'Of controleer de bestanden op een pagina die u kunt bewaren',

  'progress.READING': 'Het verslag lezen…',
  'progress.CREDENTIALS': '{done:number} van {total:number} stemcodes gecontroleerd',
  'progress.BALLOTS': '{done:number} van {total:number} stemmen gecontroleerd',
  'progress.COUNT': 'De telling controleren…',
  'progress.stop': 'Stop',

  'valid.right': 'De uitslag klopt.',
  'valid.inItself': 'De uitslag volgt uit de stemmen in dit bestand.',
  'valid.void': 'De peiling heeft terecht geen uitslag: er waren te weinig stemmen.',
  'valid.annulled': 'Het verslag klopt. De peiling is nietig verklaard, en heeft geen uitslag.',
  'valid.soFar': 'Het verslag klopt tot zover.',
  'valid.ballots':
    'Alle {count:number} stemmen zijn geldig, en gemaakt met codes uit de lijst van {credentials:number}.',
  'valid.ballots.one': 'De {count} stem is geldig, en gemaakt met een code uit de lijst van {credentials:number}.',
  'valid.noBallots': 'Er staan geen stemmen in.',
  'valid.replaced': 'Vervangen door een latere stem met dezelfde code, en niet geteld: {count:number}.',
  'valid.result': 'De uitslag is de som van de stemmen. Elke code telt één keer.',
  'valid.resultInItself':
    'De uitslag past bij de stemmen. Een sleutelhouder die als laatste stemt kan hem wel verschuiven; ' +
    'alleen het bewijs sluit dat uit.',
  'valid.noResult': 'Er staat geen uitslag in.',
  'valid.ledger': 'Het is het verslag waarvoor {names} tekenden, naar de stand van {time:moment}.',
  'valid.noLedger':
    'Iedereen kan zo’n bestand maken. Alleen het bewijs toont dat het van een echte peiling in dit grootboek is.',
  'valid.onlyPeople': 'Geen programma kan controleren of de codes bij de juiste mensen kwamen, ieder één.',

  'verdict.wrong': 'Dit klopt niet.',
  'verdict.report':
    'Haal de bestanden nog eens op. Blijft dit zo? Bewaar ze en meld het aan de organisaties met de sleutel.',
  'verdict.undecided':
    'Deze pagina kan een verslag van deze soort of grootte niet controleren. Het kan goed of fout zijn.',
  'verdict.stopped': 'Gestopt. De controle is niet afgemaakt.',
  'verdict.unreadable': 'Het bestand kon niet worden gelezen. Kies het opnieuw.',
  'fault.file': 'Het bestand is beschadigd of gewijzigd, of het is geen verslag van een peiling.',
  'fault.key': 'De sleutel van de peiling is niet volgens de regels gemaakt.',
  'fault.list': 'In de lijst van stemcodes zit een fout.',
  'fault.voter': 'Een stem is niet gemaakt met een code uit de lijst, of staat twee keer in het verslag.',
  'fault.ballot': 'Een stem houdt zich niet aan de regels van deze peiling.',
  'fault.tally': 'Het totaal is niet de som van de stemmen.',
  'fault.result': 'De uitslag volgt niet uit de stemmen.',
  'fault.proof': 'Het bewijs is beschadigd, of het is niet van een peiling in dit grootboek.',
  'fault.otherRecord':
    'Dit is niet het verslag waar het bewijs over gaat. Het is van een andere peiling of tijd, of gewijzigd.',
  'fault.otherFigures': 'De cijfers in het grootboek zijn niet die van het eigen verslag.',
  'reason.NoPollProof': 'Dit bestand is te groot voor een bewijs. Hebt u de twee bestanden verwisseld?',

  'verify.tab': 'Bestand controleren',
  'verify.title': 'Controleer het verslag van een peiling',
  'verify.lead': 'De bestanden blijven op dit apparaat. Een peiling met duizenden stemmen kost veel minuten.',
  'verify.record': 'Het verslag (.bel)',
  'verify.proof': 'Het bewijs (.proof), als u dat hebt',
  'verify.button': 'Controleer',
  'verify.noLedger': 'Het grootboek is niet bereikbaar. U kunt een verslag controleren, maar niet het bewijs.',
  'contents.title': 'Wat er in het bestand staat',
  'contents.name': 'Peiling',
  'contents.id': 'Kenmerk',
  'contents.trustees': 'Sleutelhouders nodig',
  'contents.group': '{threshold} van {size}',
  'contents.weight': 'Totaal gewicht van de stemmen',
  'contents.lastEvent': 'Vingerafdruk van het verslag',
  'trust.title': 'Welk grootboek deze pagina vertrouwt',
  'trust.compare': 'Vergelijk het kenmerk met wat een andere organisatie van dit grootboek u opgeeft.',
  'trust.name': 'Grootboek',
  'trust.id': 'Kenmerk',
  'copy.title': 'Bewaar deze pagina',
  'copy.lead': 'Een kopie is één bestand. Het werkt zonder verbinding, ook over jaren, en het kan niets versturen.',
  'copy.button': 'Bewaar een kopie van deze pagina',
  'copy.fileName': 'peiling-controleren.html',
};
