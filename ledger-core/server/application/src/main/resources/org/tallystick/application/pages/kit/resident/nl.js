// Dutch strings for residents.
export default {
  signIn: 'Inloggen',
  signOut: 'Uitloggen',
  'card.hint': 'Log in met uw digitale identiteit, zoals DigiD. Log op een gedeelde computer uit als u klaar bent.',
  leaving: 'U gaat naar de inlogpagina…',
  notOffered: 'U kunt hier niet inloggen. U kunt alles per post of aan de balie regelen.',
  'problem.level': 'Deze manier van inloggen is niet veilig genoeg. Probeer het opnieuw, met de app of een sms.',
  'problem.noBsn': 'De inlogdienst gaf geen geldig burgerservicenummer. Gebruik uw persoonlijke inlogmiddel.',
  'problem.broker': 'De inlogdienst werkt nu niet. Probeer het later opnieuw, of kom naar de balie.',
  'bar.signedIn': 'U bent ingelogd',
  'bar.madeUp': 'Demo',
  'bar.idle': 'U wordt zo uitgelogd. Druk op een toets of raak het scherm aan om ingelogd te blijven.',
  'bar.ending': 'U wordt binnen twee minuten uitgelogd. Verstuur wat u hebt ingevuld, en log opnieuw in.',
  'madeUp.other': 'Iemand anders',
  'madeUp.number': 'Burgerservicenummer (BSN)',
  'madeUp.useNumber': 'Gebruik dit nummer',
};
