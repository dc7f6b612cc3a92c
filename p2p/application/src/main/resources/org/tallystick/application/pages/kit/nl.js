// The Dutch texts of the kit's frame and parts.

export default {
  'locale.decimalSeparator': ',',
  'locale.csvSeparator': ';',
  'locale.otherLanguage': 'en',
  'locale.otherLanguageName': 'English',

  'common.back': 'Terug',
  'common.camera': 'Camera',
  'common.failed': 'Dit is niet gelukt. Neem contact met ons op.',
  'common.no': 'Nee',
  'common.progress': 'Voortgang',
  'common.qrCode': 'QR-code',
  'common.saved': 'Opgeslagen.',
  'common.tryAgain': 'Probeer opnieuw',
  'common.yes': 'Ja',

  'browser.mayForget':
    'Deze browser kan u vergeten, en een privévenster doet dat altijd. Bewaar uw code, dan kunt u er weer in.',
  'form.moneyExample': 'Bijvoorbeeld 12,50',
  'frame.cannotOpen': 'Deze pagina opent niet',
  'frame.forStaff': 'Voor medewerkers',
  'frame.skip': 'Naar de inhoud',
  'frame.wrongClock':
    'De klok van dit apparaat staat verkeerd: het is {time}. Zet hem goed, en laad de pagina opnieuw.',
  'order.waits': 'Dit wacht op een collega.',
  'order.nothingChangedYet': 'Er verandert niets totdat een ander het heeft goedgekeurd.',
  'paper.print': 'Afdrukken',
  'paper.title': 'Klaar om af te drukken',

  'changes.title': 'Voor en na',
  'changes.field': 'Wat',
  'changes.before': 'Was',
  'changes.after': 'Wordt',
  'changes.new': 'Nieuw',
  'changes.emptyText': '(leeg)',
  'changes.none': 'Er verandert niets.',

  'table.empty': 'Hier staat nog niets.',
  'table.position': '{first} tot en met {last} van {total}',
  'table.previous': 'Vorige',
  'table.next': 'Volgende',
  'table.export': 'Download als CSV',

  'reason.InsecureAddress': 'Dit adres is niet beveiligd. Open de pagina met https:// ervoor.',
  'reason.OldBrowser': 'Deze browser is te oud. Werk hem bij, of gebruik een andere browser.',
  'reason.NoStorage':
    'Deze browser laat ons niets bewaren. Verlaat het privévenster, of sta toe dat deze site gegevens bewaart.',
  'reason.NoSuchScreen': 'Op dit adres staat geen pagina.',
  'reason.NoCamera': 'De camera werkt niet. Sta hem toe in uw browser, of typ de code.',
  'reason.NoQrCode': 'De camera zag geen QR-code. Probeer het opnieuw, of typ de code.',
  'reason.MistypedCode': 'Deze code klopt niet. Vergelijk hem met het papier: hij heeft 20 letters en cijfers.',
  'reason.BadAmount': 'Vul een bedrag in zoals 1250,50, zonder punt tussen de duizendtallen.',
  'reason.UNREACHABLE': 'Er is geen verbinding. Probeer het zo opnieuw.',
  'reason.BUSY': 'Het is erg druk. Probeer het zo opnieuw.',
  'reason.TOO_LARGE': 'Dit bestand is te groot. Het mag hooguit 3 MB zijn.',
  'reason.OutcomeUnknown':
    'We kregen geen antwoord, dus misschien is het gelukt. ' +
    'Druk meteen nog eens op de knop: het gebeurt niet twee keer.',
  'reason.OrderAltered':
    'Deze stappen zijn niet de stappen die zijn voorbereid. Keur ze niet goed, en waarschuw uw beheerder.',
  'reason.NotFound': 'We kunnen dit niet vinden.',
  'reason.NotConfirmed': 'Twee collega’s moeten deze browser eerst bevestigen. De code staat bij de medewerkers.',
  'reason.NotAllowed': 'U mag dit niet doen, of u bent niet meer ingelogd.',
  'reason.WrongSignature': 'De handtekening van deze browser klopt niet. Laad de pagina opnieuw.',
  'reason.RequestExpired': 'Dit verzoek kwam te laat. Laad de pagina opnieuw, en kijk of het nog nodig is.',
  'reason.TooMuchToday': 'U hebt dit vandaag te vaak gedaan. Probeer het morgen opnieuw.',
  'reason.NumberUsed': 'Dit verzoek kon niet worden aangenomen. Probeer het opnieuw.',
  'reason.AlreadyReceived': 'We hadden dit verzoek al. Laad de pagina opnieuw om het resultaat te zien.',
  'reason.AlreadyInUse': 'Een ander dossier heeft dit nummer of deze naam al.',
  'reason.TooLarge': 'Dit is te veel in één keer.',
  'reason.NothingToDo': 'Dit zou niets veranderen.',
  'reason.OutOfRange': 'Een getal of datum is te groot of te klein.',
  'reason.AwaitsErasure': 'Dit dossier wordt binnenkort gewist, en kan dus niet worden gewijzigd.',
  'reason.overtaken': 'Dit zou een latere wijziging ongedaan maken. Bereid een nieuwe opdracht voor.',
  'reason.Overtaken': 'Dit is intussen gewijzigd. Laad de pagina opnieuw, en kijk nog eens.',
  'reason.NoDraft': 'Dit concept bestaat niet meer. Begin opnieuw.',
};
