export default {
  'family.title': 'Phones',
  'requests.title': 'Requests for a phone',
  'requests.intro':
    'These residents have signed in, and want their credit on their own device. That device has made the code, ' +
    'so nobody here sees it. The present letter and phone stop when a colleague has approved.',
  'requests.none': 'No request is waiting.',
  'requests.asked': 'Client number {clientNumber}. Asked on {at:moment}.',
  'requests.blocked': 'The present letter is blocked. Find out why before you continue.',
  'requests.grant': 'Ask for approval',
  'requests.decline': 'Decline',
  'task.PhoneRequests': '{count} residents want their credit on a phone',
  'task.PhoneRequests.one': 'A resident wants the credit on a phone',
  'orderKind.sign-in-phone': 'Put credit on the phone of a signed-in resident',
  'note.SignInPhone': '{name} ({clientNumber}) has signed in and asked for this. Any earlier letter and phone stop.',
  'operation.PhonesOf': 'Looked at a family’s phones',
  'operation.ListPhoneRequests': 'Looked at the requests for a phone',
  'operation.GrantPhoneRequest': 'Prepared a request for a phone',
  'operation.DeclinePhoneRequest': 'Declined a request for a phone',
  'dossier.PhoneRequest': 'Request for a phone',
  'reason.NotInRegister':
    'The population register does not show this resident as the parent of everybody in the family. Decline, ' +
    'and send a letter.',
};
