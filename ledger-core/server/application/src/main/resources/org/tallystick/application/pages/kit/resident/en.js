// English strings for residents.
export default {
  signIn: 'Sign in',
  signOut: 'Sign out',
  'card.hint': 'Sign in with your digital identity, such as DigiD. On a shared computer, sign out when you are done.',
  leaving: 'You are being taken to the sign-in page…',
  notOffered: 'You cannot sign in here. You can arrange everything by post or at the desk.',
  'problem.level': 'This way of signing in is not secure enough. Try again, with the app or a text message.',
  'problem.noBsn': 'The sign-in service gave no valid citizen service number. Use your personal sign-in.',
  'problem.broker': 'The sign-in service does not work at the moment. Try again later, or come to the desk.',
  'bar.signedIn': 'You are signed in',
  'bar.madeUp': 'Demo',
  'bar.idle': 'You will be signed out soon. Press a key or touch the screen to stay signed in.',
  'bar.ending': 'You will be signed out within two minutes. Send what you have filled in, and sign in again.',
  'madeUp.other': 'Somebody else',
  'madeUp.number': 'Citizen service number (BSN)',
  'madeUp.useNumber': 'Use this number',
};
