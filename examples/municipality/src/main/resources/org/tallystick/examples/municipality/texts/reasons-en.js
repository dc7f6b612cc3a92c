// The English words for each refusal, by its `reason`. Each says what is the matter, and what the reader can do.

const NO_ANSWER = 'The service does not answer. Try again in a moment.';
const WRONG_CLOCK = 'The clock of this device is wrong. Set it to automatic.';
const CODE_USED = 'This code has been used or has run out. Ask for a new code or another coupon.';

export default {
  // The gateway and its client
  UNREACHABLE: NO_ANSWER,
  BUSY: NO_ANSWER,
  TIMEOUT: NO_ANSWER,
  NOT_RUNNING: NO_ANSWER,
  TOO_MANY_REQUESTS: NO_ANSWER,
  SEQUENCE_TAKEN: NO_ANSWER,
  SEQUENCE_USED: NO_ANSWER,
  QUOTA_EXCEEDED: 'The daily limit has been reached. Try again later, or call us.',
  EXPIRED: WRONG_CLOCK,
  VALID_TOO_LONG: WRONG_CLOCK,
  INDETERMINATE: 'We do not know yet whether this worked. Look at the list before you try again.',
  TOO_LARGE: 'The file is too large. It can have 3 MB.',
  BAD_PROOF: 'The proof does not match what the server shows. Do not rely on these figures.',

  // Any operation
  NotSignedIn: 'You are not signed in. Open the address or use the code that you were given.',
  NotFound: 'This does not exist, or has been erased.',
  Overtaken: 'This has just been changed. Load the page again.',
  TooMany: 'There are too many of these already. Please call us.',
  BadText: 'The text is empty or too long.',

  // Codes and payments
  UnknownCode: 'We do not know this code. Check it for a typing mistake.',
  AlreadyBooked: CODE_USED,
  StatementRejected: CODE_USED,
  UsedLetter: 'This code has been used. Get a new one under Help on your old phone, or call us.',
  NotShowing: 'No phone shows this code now. Ask the customer to press Pay.',
  HolderDeclined: 'The customer did not agree. Nothing is paid. Check the amount together.',
  NotAdmitted: 'You do not take part in this scheme. Ask the town under Help.',
  Suspended: 'The town has suspended you from this scheme. Ask why under Help.',
  Ended: 'This scheme has ended. It can no longer be used.',
  WrongState: 'The town has stopped this scheme for now. Try another day, or call us.',
  OutsideTerm: 'The scheme does not run on this day. Look at its dates.',
  CardBlocked: 'This phone, card or coupon is blocked. The customer can get a new one from the town.',
  CardUsedUp: 'This card or coupon is used up. Ask for another.',
  Blocked: 'The town has blocked this credit. The holder can call the town.',
  NothingLeft: 'Nothing is left. The customer has to pay in another way.',
  NotEnoughLeft: 'Not that much is left. Choose another amount.',
  NoRight: 'This code has no credit in this scheme. Check the code.',
  TooSmall: 'The amount is too small. Enter a higher one.',
  TooLate: 'This sale was too long ago. Report it to the town.',
  LimitReached: 'That is more than one child can have. Choose less.',
  WrongPin: 'The PIN is wrong. After three wrong tries the card is blocked.',
  PinBlocked: 'Three wrong PINs: the card is blocked. The customer can get a new one from the town.',
  NeedsConnection: 'This code does not work without connection. Ask for the QR code on a phone, or a coupon.',
  OfflineLimit: 'The till has reached its limit without connection. Restore the connection first.',
  NoCamera: 'The camera does not work, or saw no code. Type the code instead.',

  // School costs and bank accounts
  BadPhoto: 'We cannot open this photo. Take a new one.',
  NoIban: 'We have no bank account of yours. Call us, or write under Help.',
  BadIban: 'The IBAN is not valid. Check it for a typing mistake.',

  // A new scheme
  BadPeriod: 'The last day is before the first, or has passed.',
  BadBudget: 'The amounts must be above zero, and fit in the budget.',
  BadLimits: 'The first age or income must not be above the second.',
  NoTrade: 'Tick what the scheme is for.',
  NameTaken: 'A scheme with this name begins in this year already. Choose another name.',

  // Uploading a list, and remarks on its lines
  SoldOut: 'The budget of the scheme is too small for this. Shorten the list, or set up a further scheme.',
  ImportRunning: 'A list is being processed. Wait until it is done.',
  Interrupted: 'This was interrupted. Do it again: no child gets anything twice.',
  BadList: 'This is no CSV file with the right columns. Compare it with the example.',
  TwoColumns: 'Two columns could mean the same, such as “BSN” and “BSN kind”. Remove one.',
  OtherBsn: 'We know this child under another BSN.',
  OldIban: 'This bank account has been replaced. The newer one stays.',
  ListTooLong: 'A list has at most 30,000 lines. Split it.',
  BadLine: 'Client number, name or address is missing or too long.',
  LostLetters: 'Letters in this line are unreadable.',
  BadIncome: 'The income is no percentage such as 110.',
  NoChild: 'This line names no child.',
  BadBsn: 'The BSN is not valid.',
  BadDate: 'The date of birth is no date such as 31-1-2020.',
  DoubleLine: 'This child is in the list twice. It counts once.',
  OtherFamily: 'This child belongs to another family already.',
  Contradiction: 'The lines of this family differ in address, IBAN or income. None of them counts.',
  OutsideAge: 'The child is too young or too old for the scheme.',
  OutsideIncome: 'The income is too high for the scheme.',
  FewerChildren: 'The family has more children than lines.',
  MissingChild: 'We know this child, but it is not in the list. It keeps what it has.',
  Updated: 'The details of this family change.',
  NewIban: 'The bank account of this family changes.',

  // Erasing a family
  StillRunning: 'This family has credit in a running scheme. Wait for its end, or block the credit first.',
  StillOwed: 'A request or payment of this family is open. Finish it first.',
  UnderLegalHold: 'These data are kept for a legal case. They cannot be erased now.',

  // Payouts
  NothingDue: 'There is nothing to pay out.',
  BankHasIt: 'The bank has this file already. Do not send it again.',
  BadStatement: 'This is no statement in the format camt.053.001.08. Choose that format at the bank.',
  OtherAccount: 'This statement is of another account. Choose that of the town.',
};
