// Texts for constants, in English and Dutch. All other texts stand where they are used.
import { language } from '../words.js';

export const say = (english, dutch) => (language === 'nl' ? dutch : english);

export const TRADES = {
  CLOTHES: say('clothes', 'kleding'),
  TOYS: say('toys', 'speelgoed'),
  BICYCLES: say('bicycles', 'fietsen'),
  SPORT: 'sport',
  CULTURE: say('culture', 'cultuur'),
  SCHOOL: 'school',
};

export const EXPENSES = {
  TRIP: say('School trip', 'Schoolreis'),
  SCHOOL_FUND: say('School fund', 'Ouderbijdrage'),
  PRESCRIBED_CLOTHES: say('Clothes that the school asks for', 'Kleding die moet van school'),
  OTHER: say('Something else', 'Iets anders'),
};

export const ADVICE = {
  MEETS_RULES: say(
    'These costs are covered, and are of this school year.',
    'Deze kosten horen bij de regeling en zijn van dit schooljaar.',
  ),
  PAID_AUTOMATICALLY: say(
    'A computer decided this: the costs are covered, and there was enough left. Keep the bill for 12 months.',
    'Een computer heeft dit besloten: de kosten horen bij de regeling en er was genoeg tegoed. Bewaar de rekening 12 maanden.',
  ),
  SPOT_CHECK: say(
    'This request was drawn for a spot check. The costs are covered.',
    'Deze aanvraag zat in een steekproef. De kosten horen bij de regeling.',
  ),
  NOT_COVERED: say(
    'We only pay for the school fund, trips, and clothes that the school asks for.',
    'Wij betalen alleen de ouderbijdrage, schoolreizen en kleding die moet van school.',
  ),
  OUTSIDE_YEAR: say('The bill is not of this school year.', 'De rekening is niet van dit schooljaar.'),
  SAME_PHOTO: say('We have had this bill before.', 'Deze rekening hebben wij al eerder gekregen.'),
};

const AGAIN = say(
  'The service does not answer. Try again in a moment.',
  'De dienst geeft geen antwoord. Probeer het zo nog eens.',
);
const CLOCK = say(
  'The clock of this device is wrong. Set it to automatic.',
  'De klok van dit apparaat staat verkeerd. Zet hem op automatisch.',
);
const USED = say(
  'This code has been used or has run out. Ask for a new code or another coupon.',
  'Deze code is al gebruikt of verlopen. Vraag om een nieuwe code of een andere bon.',
);

/** Each says what is the matter, and what to do. */
export const REASONS = {
  UNREACHABLE: AGAIN,
  BUSY: AGAIN,
  TIMEOUT: AGAIN,
  NOT_RUNNING: AGAIN,
  TOO_MANY_REQUESTS: AGAIN,
  SEQUENCE_TAKEN: AGAIN,
  SEQUENCE_USED: AGAIN,
  QUOTA_EXCEEDED: say(
    'The daily limit has been reached. Try again later, or call us.',
    'De daglimiet is bereikt. Probeer het later opnieuw, of bel ons.',
  ),
  EXPIRED: CLOCK,
  VALID_TOO_LONG: CLOCK,
  AlreadyBooked: USED,
  StatementRejected: USED,
  INDETERMINATE: say(
    'We do not know yet whether this worked. Look at the list before you try again.',
    'Wij weten nog niet of dit gelukt is. Kijk in de lijst voordat u het opnieuw doet.',
  ),
  TOO_LARGE: say('The file is too large. It can have 3 MB.', 'Het bestand is te groot. Het mag 3 MB zijn.'),
  BAD_PROOF: say(
    'The proof does not match what the server shows. Do not rely on these figures.',
    'Het bewijs klopt niet met wat de server toont. Vertrouw deze cijfers niet.',
  ),
  NotSignedIn: say(
    'You are not signed in. Open the address or use the code that you were given.',
    'U bent niet ingelogd. Open het adres of gebruik de code die u hebt gekregen.',
  ),
  NotFound: say('This does not exist, or has been erased.', 'Dit bestaat niet of is gewist.'),
  Overtaken: say('This has just been changed. Load the page again.', 'Dit is net gewijzigd. Laad de pagina opnieuw.'),
  TooMany: say('There are too many of these already. Please call us.', 'Hiervan zijn er al te veel. Bel ons.'),
  BadText: say('The text is empty or too long.', 'De tekst is leeg of te lang.'),
  UnknownCode: say(
    'We do not know this code. Check it for a typing mistake.',
    'Deze code kennen wij niet. Kijk of er een typfout in zit.',
  ),
  UsedLetter: say(
    'This code has been used. Get a new one under Help on your old phone, or call us.',
    'Deze code is al gebruikt. Haal een nieuwe bij Hulp op uw oude telefoon, of bel ons.',
  ),
  NotShowing: say(
    'No phone shows this code now. Ask the customer to press Pay.',
    'Geen telefoon toont nu deze code. Vraag de klant om op Betalen te drukken.',
  ),
  HolderDeclined: say(
    'The customer did not agree. Nothing is paid. Check the amount together.',
    'De klant heeft niet bevestigd. Er is niets betaald. Kijk samen naar het bedrag.',
  ),
  NotAdmitted: say(
    'You do not take part in this scheme. Ask the town under Help.',
    'U doet niet mee aan deze regeling. Vraag het de gemeente bij Hulp.',
  ),
  Suspended: say(
    'The town has suspended you from this scheme. Ask why under Help.',
    'De gemeente heeft uw deelname gestopt. Vraag bij Hulp waarom.',
  ),
  Ended: say(
    'This scheme has ended. It can no longer be used.',
    'Deze regeling is afgelopen. U kunt hem niet meer gebruiken.',
  ),
  WrongState: say(
    'The town has stopped this scheme for now. Try another day, or call us.',
    'De gemeente heeft deze regeling nu stilgezet. Probeer het een andere dag, of bel ons.',
  ),
  OutsideTerm: say(
    'The scheme does not run on this day. Look at its dates.',
    'De regeling geldt niet op deze dag. Kijk naar de datums.',
  ),
  CardBlocked: say(
    'This phone, card or coupon is blocked. The customer can get a new one from the town.',
    'Deze telefoon, pas of bon is geblokkeerd. De klant kan bij de gemeente een nieuwe krijgen.',
  ),
  CardUsedUp: say('This card or coupon is used up. Ask for another.', 'Deze pas of bon is op. Vraag om een andere.'),
  Blocked: say(
    'The town has blocked this credit. The holder can call the town.',
    'De gemeente heeft dit tegoed geblokkeerd. De houder kan de gemeente bellen.',
  ),
  NothingLeft: say(
    'Nothing is left. The customer has to pay in another way.',
    'Het tegoed is op. De klant moet op een andere manier betalen.',
  ),
  NotEnoughLeft: say(
    'Not that much is left. Choose another amount.',
    'Zoveel is er niet meer over. Kies een ander bedrag.',
  ),
  NoRight: say(
    'This code has no credit in this scheme. Check the code.',
    'Deze code heeft geen tegoed in deze regeling. Controleer de code.',
  ),
  TooSmall: say('The amount is too small. Enter a higher one.', 'Het bedrag is te klein. Vul een hoger bedrag in.'),
  TooLate: say(
    'This sale was too long ago. Report it to the town.',
    'Deze verkoop is te lang geleden. Meld het aan de gemeente.',
  ),
  LimitReached: say(
    'That is more than one child can have. Choose less.',
    'Dat is meer dan één kind mag hebben. Kies minder.',
  ),
  WrongPin: say(
    'The PIN is wrong. After three wrong tries the card is blocked.',
    'De pincode is fout. Na drie keer fout wordt de pas geblokkeerd.',
  ),
  PinBlocked: say(
    'Three wrong PINs: the card is blocked. The customer can get a new one from the town.',
    'Drie keer een foute pincode: de pas is geblokkeerd. De gemeente geeft een nieuwe.',
  ),
  NeedsConnection: say(
    'This code does not work without connection. Ask for the QR code on a phone, or a coupon.',
    'Deze code werkt niet zonder verbinding. Vraag om de QR-code op een telefoon, of een bon.',
  ),
  OfflineLimit: say(
    'The till has reached its limit without connection. Restore the connection first.',
    'De kassa zit aan de grens voor werken zonder verbinding. Herstel eerst de verbinding.',
  ),
  NoCamera: say(
    'The camera does not work, or saw no code. Type the code instead.',
    'De camera werkt niet of zag geen code. Typ de code in.',
  ),
  BadPhoto: say('We cannot open this photo. Take a new one.', 'Wij kunnen deze foto niet openen. Maak een nieuwe.'),
  NoIban: say(
    'We have no bank account of yours. Call us, or write under Help.',
    'Wij hebben uw rekeningnummer niet. Bel ons, of schrijf bij Hulp.',
  ),
  BadIban: say(
    'The IBAN is not valid. Check it for a typing mistake.',
    'Het IBAN klopt niet. Kijk of er een typfout in zit.',
  ),
  BadPeriod: say(
    'The last day is before the first, or has passed.',
    'De laatste dag ligt voor de eerste, of is al voorbij.',
  ),
  BadBudget: say(
    'The amounts must be above zero, and fit in the budget.',
    'De bedragen moeten boven nul zijn en in het budget passen.',
  ),
  BadLimits: say(
    'The first age or income must not be above the second.',
    'De eerste leeftijd of inkomensgrens mag niet hoger zijn dan de tweede.',
  ),
  NoTrade: say('Tick what the scheme is for.', 'Kruis aan waarvoor de regeling is.'),
  NameTaken: say(
    'A scheme with this name begins in this year already. Choose another name.',
    'Er begint dit jaar al een regeling met deze naam. Kies een andere naam.',
  ),
  SoldOut: say(
    'The budget of the scheme is too small for this. Shorten the list, or set up a further scheme.',
    'Het budget van de regeling is hiervoor te klein. Maak de lijst korter of start een extra regeling.',
  ),
  ImportRunning: say(
    'A list is being processed. Wait until it is done.',
    'Er wordt al een lijst verwerkt. Wacht tot die klaar is.',
  ),
  Interrupted: say(
    'This was interrupted. Do it again: no child gets anything twice.',
    'Dit is onderbroken. Doe het opnieuw: geen kind krijgt iets dubbel.',
  ),
  BadList: say(
    'This is no CSV file with the right columns. Compare it with the example.',
    'Dit is geen CSV-bestand met de juiste kolommen. Vergelijk het met het voorbeeld.',
  ),
  TwoColumns: say(
    'Two columns could mean the same, such as “BSN” and “BSN kind”. Remove one.',
    'Twee kolommen kunnen hetzelfde betekenen, zoals “BSN” en “BSN kind”. Haal er één weg.',
  ),
  OtherBsn: say('We know this child under another BSN.', 'Wij kennen dit kind onder een ander BSN.'),
  OldIban: say(
    'This bank account has been replaced. The newer one stays.',
    'Dit rekeningnummer is vervangen. Het nieuwere blijft staan.',
  ),
  ListTooLong: say('A list has at most 30,000 lines. Split it.', 'Een lijst heeft hooguit 30.000 regels. Splits hem.'),
  BadLine: say(
    'Client number, name or address is missing or too long.',
    'Klantnummer, naam of adres ontbreekt of is te lang.',
  ),
  LostLetters: say('Letters in this line are unreadable.', 'In deze regel staan onleesbare letters.'),
  BadIncome: say('The income is no percentage such as 110.', 'Het inkomen is geen percentage zoals 110.'),
  NoChild: say('This line names no child.', 'Op deze regel staat geen kind.'),
  BadBsn: say('The BSN is not valid.', 'Het BSN klopt niet.'),
  BadDate: say('The date of birth is no date such as 31-1-2020.', 'De geboortedatum is geen datum zoals 31-1-2020.'),
  DoubleLine: say(
    'This child is in the list twice. It counts once.',
    'Dit kind staat er twee keer in. Het telt één keer.',
  ),
  OtherFamily: say('This child belongs to another family already.', 'Dit kind hoort al bij een ander gezin.'),
  Contradiction: say(
    'The lines of this family differ in address, IBAN or income. None of them counts.',
    'De regels van dit gezin verschillen in adres, IBAN of inkomen. Geen ervan telt mee.',
  ),
  OutsideAge: say(
    'The child is too young or too old for the scheme.',
    'Het kind is te jong of te oud voor de regeling.',
  ),
  OutsideIncome: say('The income is too high for the scheme.', 'Het inkomen is te hoog voor de regeling.'),
  FewerChildren: say('The family has more children than lines.', 'Het gezin heeft meer kinderen dan regels.'),
  MissingChild: say(
    'We know this child, but it is not in the list. It keeps what it has.',
    'Wij kennen dit kind, maar het staat niet in de lijst. Het houdt wat het heeft.',
  ),
  Updated: say('The details of this family change.', 'De gegevens van dit gezin veranderen.'),
  NewIban: say('The bank account of this family changes.', 'Het rekeningnummer van dit gezin verandert.'),
  StillRunning: say(
    'This family has credit in a running scheme. Wait for its end, or block the credit first.',
    'Dit gezin heeft tegoed in een lopende regeling. Wacht tot het einde of blokkeer eerst het tegoed.',
  ),
  StillOwed: say(
    'A request or payment of this family is open. Finish it first.',
    'Er staat nog een aanvraag of betaling van dit gezin open. Rond die eerst af.',
  ),
  UnderLegalHold: say(
    'These data are kept for a legal case. They cannot be erased now.',
    'Deze gegevens worden bewaard voor een rechtszaak. Wissen kan nu niet.',
  ),
  NothingDue: say('There is nothing to pay out.', 'Er is niets uit te betalen.'),
  BankHasIt: say(
    'The bank has this file already. Do not send it again.',
    'De bank heeft dit bestand al. Stuur het niet opnieuw.',
  ),
  BadStatement: say(
    'This is no statement in the format camt.053.001.08. Choose that format at the bank.',
    'Dit is geen afschrift in het formaat camt.053.001.08. Kies dat formaat bij de bank.',
  ),
  OtherAccount: say(
    'This statement is of another account. Choose that of the town.',
    'Dit afschrift is van een andere rekening. Kies dat van de gemeente.',
  ),
};
