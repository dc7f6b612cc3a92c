export default {
  'rule.exactly': 'Kies {count} antwoorden.',
  'rule.exactly.one': 'Kies {count} antwoord.',
  'rule.atMost': 'Kies hoogstens {count} antwoorden.',
  'rule.atMost.one': 'Kies hoogstens {count} antwoord.',
  'rule.between': 'Kies minstens {min} en hoogstens {max} antwoorden.',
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
    'De stemmen worden alleen geteld als het er minstens {least:number} zijn.',
  'promises.noElection': 'Dit is dus geschikt voor een lokale peiling, en niet voor een wettelijke verkiezing.',
  'promised.secret': 'Een stem is geheim.',
  'promisedWhy.secret':
    'Het apparaat van de stemmer zet de stem op slot. Meerdere organisaties delen de sleutel, en samen openen zij ' +
    'alleen de totalen. Geen enkele organisatie kan in haar eentje een stem openen.',
  'promised.counted': 'Een stemmer kan nagaan dat de stem meetelt.',
  'promisedWhy.counted': 'De code uit de brief laat dat zien, ook na de peiling. De keuze is daarbij niet te zien.',
  'promised.right': 'Iedereen kan de uitslag controleren.',
  'promisedWhy.right':
    'Alle stemmen zijn openbaar, op slot. Er is bewijs dat de uitslag hun optelsom is, met één stem per code.',
  'promised.open': 'Elke ingreep is openbaar.',
  'promisedWhy.open':
    'Twee medewerkers kunnen samen een verloren of gestolen code vervangen, of de peiling nietig verklaren met een ' +
    'openbare reden. Het aantal geblokkeerde codes is beperkt en openbaar. Zij kunnen geen stem verwijderen en geen ' +
    'uitslag verbergen.',
  'limit.pressure': 'Wij kunnen druk op een stemmer niet voorkomen.',
  'limitWhy.pressure':
    'Wie de brief heeft, kan ermee stemmen. Een ander kan meekijken, en een stemmer kan de brief of een bewijs van ' +
    'de keuze verkopen. De eerste stem is definitief.',
  'limit.device': 'Een apparaat of een pagina kan onveilig zijn.',
  'limitWhy.device':
    'Een telefoon of computer met foute software kan een stem lezen of veranderen voordat die op slot gaat. De ' +
    'organisatie die de pagina aanbiedt, meestal de gemeente, kan dat ook.',
  'limit.registrar': 'De server en de printdienst moet u vertrouwen.',
  'limitWhy.registrar':
    'Geen medewerker ziet een code. Maar de server van de gemeente en de printdienst kennen de codes, en de server ' +
    'heeft een paar reservecodes. Hun beheerders zouden daarmee kunnen stemmen, of voor een ander, die dan “al ' +
    'gebruikt” ziet. Tot de lijst bij de sluiting is vernietigd, zouden zij kunnen nagaan wie heeft gestemd.',
  'limit.forEver': 'Een stem blijft misschien niet altijd geheim.',
  'limitWhy.forEver':
    'De stemmen blijven openbaar, op slot. Als genoeg organisaties samenspannen, tijdens de peiling of later met een ' +
    'bewaarde sleutel, kunnen zij elke stem openen. Een toekomstige kwantumcomputer kan dat ook. Een stem blijft dan ' +
    'alleen geheim als geen lijst of brief de code aan een naam koppelt, en geen server heeft genoteerd van welk ' +
    'internetadres de stem kwam.',
  'limit.few': 'De uitslag kan een stem verraden.',
  'limitWhy.few':
    'Dat gebeurt als weinig mensen stemmen, of als iedereen hetzelfde kiest. Wanneer elke code is gebruikt, is ' +
    'openbaar.',

  'page.problem': 'Er is een probleem',
  'page.name': 'Stemmen',
  'page.otherLanguage': 'English',
  'page.keepsNothing':
    'Deze pagina bewaart niets op dit apparaat, en verstuurt uw code nooit. ' +
    'De geschiedenis van de browser kan de link van een gescande brief wel bewaren.',
  'idle.warning':
    'Bent u er nog? Over een minuut wist deze pagina uw code en uw keuze. Een ontvangen stem blijft geldig.',
  'idle.stay': 'Ik ben er nog',

  'code.title': 'Stem met uw brief',
  'code.lead': 'Hebt u al gestemd? Met dezelfde code ziet u of uw stem meetelt.',
  'code.type': 'Typ de code',
  'code.label': 'De code uit uw brief',
  'code.hint':
    'De code heeft 22 letters en cijfers. Let op hoofdletters en kleine letters. De streepjes mag u weglaten.',
  'code.continue': 'Verder',
  'scan.title': 'Of scan de brief',
  'scan.how': 'Houd de QR-code voor de camera. Het beeld blijft op dit apparaat.',
  'scan.start': 'Start de camera',
  'scan.otherCode': 'Deze QR-code hoort niet bij een stembrief.',
  'scan.failed': 'Het scannen is niet gelukt. Probeer het opnieuw, of typ de code.',
  'notice.finished': 'Uw code en uw keuze zijn van deze pagina gewist. Neem uw brief mee.',
  'notice.idle': 'Er gebeurde vijf minuten niets. Daarom heeft deze pagina de code en de keuze gewist.',
  'notice.NOT_A_CODE': 'Dit is geen hele code. Een code heeft 22 letters en cijfers.',
  'notice.UNKNOWN_CODE':
    'Deze code hoort bij geen enkele peiling. Vergelijk hem met uw brief, ook de hoofdletters. Klopt hij? Bel dan ' +
    'het nummer in uw brief.',
  'notice.INSECURE': 'Dit adres is niet beveiligd. Open het adres uit uw brief, dat met https begint.',

  'ballot.until': 'U kunt stemmen tot {closes:moment}.',
  'ballot.final': 'U kunt maar één keer stemmen, en uw stem niet meer wijzigen.',
  'ballot.alone': 'Kies zelf, op een apparaat dat u vertrouwt.',
  'ballot.send': 'Verstuur mijn stem',
  'ballot.stop': 'Stop zonder te stemmen',
  'waiting.checking': 'Uw code wordt gecontroleerd',
  'waiting.sending': 'Uw stem wordt versleuteld en verstuurd',
  'waiting.stay': 'Dit duurt meestal een paar seconden. Laat deze pagina open.',

  'standing.received': 'Uw stem is ontvangen',
  'explanation.received':
    'Dank u wel. Bewaar uw brief: na {closes:moment} ziet u met dezelfde code of uw stem is geteld.',
  'standing.otherBallot': 'Deze code was al gebruikt',
  'explanation.otherBallot':
    'De stem die u net hebt gemaakt, telt niet. Een eerdere stem met deze code telt wel: de eerste is definitief.',
  'standing.used': 'Deze code is al gebruikt',
  'explanation.used':
    'Er is met deze code gestemd, en die stem is definitief. De stemmen worden na {closes:moment} geteld.',
  'standing.counting': 'De stemmen worden geteld',
  'explanation.counting': 'De peiling is gesloten. De stem met deze code wordt meegeteld. Kijk later nog eens.',
  'standing.counted': 'Uw stem is geteld',
  'explanation.counted': 'De stem met deze code zit in de uitslag. Aantal stemmen in totaal: {turnout:number}.',
  'standing.void': 'Er hebben te weinig mensen gestemd',
  'explanation.void':
    'Er waren {least:number} stemmen nodig, en het zijn er {turnout:number}. Om ze geheim te houden, wordt er niet ' +
    'geteld.',
  'standing.failed': 'De peiling heeft geen uitslag',
  'explanation.failed':
    'Te weinig organisaties hebben hun deel van de sleutel gebruikt. De stemmen konden daardoor niet worden geteld.',
  'standing.notYetOpen': 'U kunt nog niet stemmen',
  'explanation.notYetOpen':
    'De peiling gaat volgens plan open op {opens:moment}. Bewaar uw brief, en kom terug als ze open is.',
  'standing.tooLate': 'De peiling is gesloten',
  'explanation.tooLate': 'U kunt niet meer stemmen. Er is met deze code niet gestemd.',
  'standing.cancelled': 'De peiling gaat niet door',
  'explanation.cancelled': 'Ze is gestopt voordat ze openging. Komt er een nieuwe, dan krijgt u een nieuwe brief.',
  'standing.codeCancelled': 'Deze code is geblokkeerd',
  'explanation.codeCancelled':
    'U kunt er niet mee stemmen. De gemeente blokkeert een code als de brief kwijt, gestolen of verkeerd bezorgd ' +
    'is, en stuurt een nieuwe code naar het adres waar u bent ingeschreven. De code van iemand die is overleden ' +
    'wordt niet vervangen. Verwachtte u dit niet? Bel dan het nummer in uw brief.',
  'standing.annulled': 'De peiling is nietig verklaard',
  'explanation.annulled':
    'Geen enkele stem wordt geteld of geopend. Komt er een nieuwe peiling, dan krijgt u een nieuwe brief.',
  'outcome.annulment': 'De organisator heeft deze peiling op {at:moment} nietig verklaard, met deze reden: ‘{reason}’',
  'tracker.title': 'Ontvangstnummer',
  'tracker.proved':
    'Deze pagina heeft het bewijs gecontroleerd dat dit stem {number:number} van de peiling is, van {at:moment}.',
  'tracker.means':
    'Aan het ontvangstnummer is de keuze niet te zien. U hoeft het niet te bewaren: met uw code vindt u het terug.',
  'outcome.notYou': 'Hebt u deze stem niet zelf uitgebracht? Bel dan het nummer in uw brief.',
  'outcome.finish': 'Afsluiten en wissen',
  'outcome.results': 'Bekijk de uitslag',

  'failed.check': 'Uw code kon niet worden gecontroleerd',
  'advice.check': 'Er is geen stem verstuurd. Blijft dit gebeuren? Bel dan het nummer in uw brief.',
  'retry.check': 'Probeer opnieuw',
  'failed.send': 'Uw stem is niet bevestigd',
  'advice.send':
    'Opnieuw versturen is veilig: een stem telt nooit dubbel. U kunt ook later uw code invoeren, om te zien of de ' +
    'stem toch is aangekomen.',
  'retry.send': 'Verstuur dezelfde stem opnieuw',
  'failure.UNREACHABLE': 'Geen enkele server antwoordt. Controleer uw verbinding.',
  'failure.BAD_PROOF': 'De servers bewijzen niet dat dit de echte peiling is. Daarom gaat deze pagina niet verder.',
  'failure.RECOVERY_NOT_ACCEPTED':
    'De servers zijn na een storing vervangen. Vraag de gemeente om het nieuwe adres van deze pagina.',
  'failure.UNCONFIRMED': 'Geen enkele server heeft bewezen dat uw stem is aangekomen.',
  'failure.NOT_OPEN_YET': 'De servers melden dat de peiling nog niet open is.',
  'failure.CLOSED': 'De servers melden dat de peiling is gesloten. Uw stem kwam dus te laat.',
  'failure.CANCELLED': 'De servers melden dat deze code zojuist is geblokkeerd. U krijgt een nieuwe code per post.',
  'failure.TOO_MANY_TRIES':
    'De servers hebben te veel valse stemmen met deze code gezien. Probeer het later, of bel het nummer in uw ' +
    'brief.',
};
