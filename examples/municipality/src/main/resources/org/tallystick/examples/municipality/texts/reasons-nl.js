// The Dutch words for each refusal, with the keys of reasons-en.js.

const NO_ANSWER = 'De dienst geeft geen antwoord. Probeer het zo nog eens.';
const WRONG_CLOCK = 'De klok van dit apparaat staat verkeerd. Zet hem op automatisch.';
const CODE_USED = 'Deze code is al gebruikt of verlopen. Vraag om een nieuwe code of een andere bon.';

export default {
  // The gateway and its client
  UNREACHABLE: NO_ANSWER,
  BUSY: NO_ANSWER,
  TIMEOUT: NO_ANSWER,
  NOT_RUNNING: NO_ANSWER,
  TOO_MANY_REQUESTS: NO_ANSWER,
  SEQUENCE_TAKEN: NO_ANSWER,
  SEQUENCE_USED: NO_ANSWER,
  QUOTA_EXCEEDED: 'De daglimiet is bereikt. Probeer het later opnieuw, of bel ons.',
  EXPIRED: WRONG_CLOCK,
  VALID_TOO_LONG: WRONG_CLOCK,
  INDETERMINATE: 'Wij weten nog niet of dit gelukt is. Kijk in de lijst voordat u het opnieuw doet.',
  TOO_LARGE: 'Het bestand is te groot. Het mag 3 MB zijn.',
  BAD_PROOF: 'Het bewijs klopt niet met wat de server toont. Vertrouw deze cijfers niet.',

  // Any operation
  NotSignedIn: 'U bent niet ingelogd. Open het adres of gebruik de code die u hebt gekregen.',
  NotFound: 'Dit bestaat niet of is gewist.',
  Overtaken: 'Dit is net gewijzigd. Laad de pagina opnieuw.',
  TooMany: 'Hiervan zijn er al te veel. Bel ons.',
  BadText: 'De tekst is leeg of te lang.',

  // Codes and payments
  UnknownCode: 'Deze code kennen wij niet. Kijk of er een typfout in zit.',
  AlreadyBooked: CODE_USED,
  StatementRejected: CODE_USED,
  UsedLetter: 'Deze code is al gebruikt. Haal een nieuwe bij Hulp op uw oude telefoon, of bel ons.',
  NotShowing: 'Geen telefoon toont nu deze code. Vraag de klant om op Betalen te drukken.',
  HolderDeclined: 'De klant heeft niet bevestigd. Er is niets betaald. Kijk samen naar het bedrag.',
  NotAdmitted: 'U doet niet mee aan deze regeling. Vraag het de gemeente bij Hulp.',
  Suspended: 'De gemeente heeft uw deelname gestopt. Vraag bij Hulp waarom.',
  Ended: 'Deze regeling is afgelopen. U kunt hem niet meer gebruiken.',
  WrongState: 'De gemeente heeft deze regeling nu stilgezet. Probeer het een andere dag, of bel ons.',
  OutsideTerm: 'De regeling geldt niet op deze dag. Kijk naar de datums.',
  CardBlocked: 'Deze telefoon, pas of bon is geblokkeerd. De klant kan bij de gemeente een nieuwe krijgen.',
  CardUsedUp: 'Deze pas of bon is op. Vraag om een andere.',
  Blocked: 'De gemeente heeft dit tegoed geblokkeerd. De houder kan de gemeente bellen.',
  NothingLeft: 'Het tegoed is op. De klant moet op een andere manier betalen.',
  NotEnoughLeft: 'Zoveel is er niet meer over. Kies een ander bedrag.',
  NoRight: 'Deze code heeft geen tegoed in deze regeling. Controleer de code.',
  TooSmall: 'Het bedrag is te klein. Vul een hoger bedrag in.',
  TooLate: 'Deze verkoop is te lang geleden. Meld het aan de gemeente.',
  LimitReached: 'Dat is meer dan één kind mag hebben. Kies minder.',
  WrongPin: 'De pincode is fout. Na drie keer fout wordt de pas geblokkeerd.',
  PinBlocked: 'Drie keer een foute pincode: de pas is geblokkeerd. De gemeente geeft een nieuwe.',
  NeedsConnection: 'Deze code werkt niet zonder verbinding. Vraag om de QR-code op een telefoon, of een bon.',
  OfflineLimit: 'De kassa zit aan de grens voor werken zonder verbinding. Herstel eerst de verbinding.',
  NoCamera: 'De camera werkt niet of zag geen code. Typ de code in.',

  // School costs and bank accounts
  BadPhoto: 'Wij kunnen deze foto niet openen. Maak een nieuwe.',
  NoIban: 'Wij hebben uw rekeningnummer niet. Bel ons, of schrijf bij Hulp.',
  BadIban: 'Het IBAN klopt niet. Kijk of er een typfout in zit.',

  // A new scheme
  BadPeriod: 'De laatste dag ligt voor de eerste, of is al voorbij.',
  BadBudget: 'De bedragen moeten boven nul zijn en in het budget passen.',
  BadLimits: 'De eerste leeftijd of inkomensgrens mag niet hoger zijn dan de tweede.',
  NoTrade: 'Kruis aan waarvoor de regeling is.',
  NameTaken: 'Er begint dit jaar al een regeling met deze naam. Kies een andere naam.',

  // Uploading a list, and remarks on its lines
  SoldOut: 'Het budget van de regeling is hiervoor te klein. Maak de lijst korter of start een extra regeling.',
  ImportRunning: 'Er wordt al een lijst verwerkt. Wacht tot die klaar is.',
  Interrupted: 'Dit is onderbroken. Doe het opnieuw: geen kind krijgt iets dubbel.',
  BadList: 'Dit is geen CSV-bestand met de juiste kolommen. Vergelijk het met het voorbeeld.',
  TwoColumns: 'Twee kolommen kunnen hetzelfde betekenen, zoals “BSN” en “BSN kind”. Haal er één weg.',
  OtherBsn: 'Wij kennen dit kind onder een ander BSN.',
  OldIban: 'Dit rekeningnummer is vervangen. Het nieuwere blijft staan.',
  ListTooLong: 'Een lijst heeft hooguit 30.000 regels. Splits hem.',
  BadLine: 'Klantnummer, naam of adres ontbreekt of is te lang.',
  LostLetters: 'In deze regel staan onleesbare letters.',
  BadIncome: 'Het inkomen is geen percentage zoals 110.',
  NoChild: 'Op deze regel staat geen kind.',
  BadBsn: 'Het BSN klopt niet.',
  BadDate: 'De geboortedatum is geen datum zoals 31-1-2020.',
  DoubleLine: 'Dit kind staat er twee keer in. Het telt één keer.',
  OtherFamily: 'Dit kind hoort al bij een ander gezin.',
  Contradiction: 'De regels van dit gezin verschillen in adres, IBAN of inkomen. Geen ervan telt mee.',
  OutsideAge: 'Het kind is te jong of te oud voor de regeling.',
  OutsideIncome: 'Het inkomen is te hoog voor de regeling.',
  FewerChildren: 'Het gezin heeft meer kinderen dan regels.',
  MissingChild: 'Wij kennen dit kind, maar het staat niet in de lijst. Het houdt wat het heeft.',
  Updated: 'De gegevens van dit gezin veranderen.',
  NewIban: 'Het rekeningnummer van dit gezin verandert.',

  // Erasing a family
  StillRunning: 'Dit gezin heeft tegoed in een lopende regeling. Wacht tot het einde of blokkeer eerst het tegoed.',
  StillOwed: 'Er staat nog een aanvraag of betaling van dit gezin open. Rond die eerst af.',
  UnderLegalHold: 'Deze gegevens worden bewaard voor een rechtszaak. Wissen kan nu niet.',

  // Payouts
  NothingDue: 'Er is niets uit te betalen.',
  BankHasIt: 'De bank heeft dit bestand al. Stuur het niet opnieuw.',
  BadStatement: 'Dit is geen afschrift in het formaat camt.053.001.08. Kies dat formaat bij de bank.',
  OtherAccount: 'Dit afschrift is van een andere rekening. Kies dat van de gemeente.',
};
