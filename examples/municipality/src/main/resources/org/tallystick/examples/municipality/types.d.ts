// The JSON of the town's operations, as the records of the Java endpoints define it. Only the type checker reads this.
// Ids are hexadecimal, and times are in ISO 8601. An amount counts the units of its scheme: cents or visits.

/** What `el` accepts as a child: text, a node or a list of these. `false`, `null` and `undefined` show nothing. */
export type Content = import('../parts.js').Child;

/** Anything that was thrown or refused. A `LedgerError` is one. */
export interface Problem {
  reason?: string;
  message?: string;
  status?: number;
  revert?: any;
}

// Pages

/** One address of a role. */
export interface Screen {
  title: string;
  /** The label in the navigation bar. A screen without one is reached through links only. */
  tab?: string;
  /** Builds the content from the parameters of the address. The signal aborts when the user leaves. */
  draw(parameters: Record<string, string>, signal: AbortSignal): Content | Promise<Content>;
}

/** What the module `role.js` of a role exports. */
export interface Role {
  /** The name under that of the town, in the header. */
  name(): string | undefined;
  /** Connects with the role's key. The code is the secret in the address, if there is one. */
  start(code?: string): Promise<void>;
  /** Runs before each screen. A screen that it returns is shown instead, without the navigation bar. */
  gate?(): Promise<Screen | undefined>;
  /** By their paths; the empty path is the first screen. */
  screens: Record<string, Screen>;
}

// Schemes

export type Form = 'BUDGET' | 'USES' | 'BILLS' | 'ON_REQUEST';
export type SchemeState = 'WAITING' | 'ACTIVE' | 'PAUSED' | 'CLOSED';

export interface SchemeId {
  name: string;
}

/** Who gets what. Incomes are in percent of the social assistance norm. */
export interface Offer {
  title: string;
  form: Form;
  amount: number;
  olderAmount: number;
  minAge: number;
  maxAge: number;
  fullIncome: number;
  maxIncome: number;
  trades: string[];
}

export interface Scheme {
  scheme: SchemeId;
  offer: Offer;
  /** `until` is exclusive, `total` and `smallest` are units, and `cents` is the price of one unit. */
  terms: { from: string; until: string; total: number; smallest: number; cents: number };
  state: SchemeState;
  ended: boolean;
}

export interface About {
  name: string;
  /** How to reach a person. */
  help: string;
  /** The account of the office. */
  office: string;
  schemes: Scheme[];
}

/** In cents. */
export interface SchemeTotals {
  scheme: SchemeId;
  granted: number;
  paid: number;
  refunded: number;
  reserved: number;
  left: number;
  lapsed: number;
}

/** What an uploaded list would change. */
export interface Forecast {
  newFamilies: number;
  grants: number;
  alreadyIssued: number;
  cents: number;
  fitsBudget: boolean;
  remarkCount: number;
  remarks: { line: number; kind: string; name: string }[];
}

// Families

/** A child's pseudonym in one scheme. */
export interface Owner {
  scheme: SchemeId;
  person: string;
}

export interface Spending {
  card: string;
  number: string;
  at: string;
  shop: string;
  amount: number;
  refunded: number;
}

/** The credit of one child in one scheme. */
export interface Right {
  owner: Owner;
  left: number;
  active: boolean;
  /** The accounts of the phone keys that can pay with it. */
  phone: string[];
  /** The number of cards and coupons that can pay with it. */
  papers: number;
  /** The grant and its corrections, the newest first. */
  grants: { granted: number; active: boolean; reason: string }[];
  spent: Spending[];
}

export interface Child {
  name: string;
  born: string;
  rights: Right[];
}

export interface Household {
  id: string;
  number: string;
  name: string;
  address: string;
  activated: boolean;
}

export interface Family {
  household: Household;
  /** Goes up with each new letter or phone. */
  edition: number;
  iban: string;
  children: Child[];
}

export interface Letter {
  household: Household;
  code: string;
}

/** A request to pay back school costs. */
export interface Claim {
  id: string;
  claim: { family: string; expense: string; date: string; photo?: string; advice: string; ruling?: { reason: string } };
  child: string;
  amount: number;
  booking: 'CLAIMED' | 'PAID' | 'CANCELLED';
}

export interface Question {
  id: string;
  at: string;
  name: string;
  fromFamily: boolean;
  question: { from: string; text: string; answer: string };
}

export interface Requests {
  claims: Claim[];
  questions: Question[];
}

/** What one organisation has confirmed about an order to erase. */
export interface ErasureConfirmation {
  holder: { organisation: string };
  word?: object;
  loss?: object;
}

export interface Erasure {
  order: { number: number; at: string };
  words: ErasureConfirmation[];
}

// Paying

/** A holder's consent to one payment of at most `upTo` units. Without a `submitter`, any admitted shop can use it. */
export interface Pass {
  scheme: SchemeId;
  submitter?: string;
  upTo: number;
  number: number | string;
  validUntil: string;
}

export interface SignedPass {
  ledger: string;
  contract: string;
  statement: Pass;
  signer: string;
  signatures: string[];
}

/** A key that a customer has shown for one scheme, with a signed pass if it came from a phone. */
export interface Presented {
  scheme: SchemeId;
  key: string;
  pass?: SignedPass;
}

/** The most that a card can pay in a scheme, or the `reason` why it can pay nothing. */
export interface Possible {
  scheme: SchemeId;
  card: string;
  units: number;
  reason?: string;
  /** Whether the till has worked this out without the server. */
  offline?: boolean;
}

/** The call `Redeem` of the contract `entitlement`. */
export interface Redeem {
  pass: SignedPass;
  product: { name: string };
  amount: number;
  soldAt: string;
}

/** A till's request to a phone to confirm an amount. */
export interface TillRequest {
  card: { scheme: SchemeId; account: string };
  shop: string;
  name: string;
  amount: number;
}

export interface Purchase {
  scheme: SchemeId;
  amount: number;
}

// Shops and payouts

export interface Participation {
  scheme: SchemeId;
  admission: string;
  /** Cents that the town has not paid out yet. */
  due: number;
}

export interface Shop {
  id: string;
  business: { name: string; iban: string; trade: string };
  /** Whether an officer has ever admitted it. */
  known: boolean;
  schemes: Participation[];
}

export interface BookedSale {
  card: string;
  number: string;
  purchase: Purchase;
  at: string;
  refunded: number;
}

export interface Payout {
  scheme: SchemeId;
  execution: string;
  cents: number;
  settlement: 'ORDERED' | 'DEBITED' | 'RETURNED';
}

/** What the town owes a shop or family. It is `held` while the shop is suspended, or after a payment came back. */
export interface Debt {
  payee: { scheme: SchemeId };
  dossier: string;
  name: string;
  iban: string;
  cents: number;
  held: boolean;
  suspended: boolean;
}

/** A closed period. `open` and `returned` count some of its `transfers`. */
export interface Period {
  period: number;
  execution: string;
  transfers: number;
  cents: number;
  open: number;
  returned: number;
}

export interface PayoutOverview {
  period: number;
  /** Cents that are in the open period already, because closing it was interrupted. */
  begun: number;
  owed: Debt[];
  periods: Period[];
}

// Auditing

export type Posting = 'GRANTED' | 'PAID' | 'REFUNDED';

/** One change of a scheme's totals. */
export interface JournalLine {
  posting: Posting;
  at: string;
  height: number;
  units: number;
  person: string;
  shop: string | null;
  transaction: string;
  /** The transaction with the holder's signature; a grant has none. */
  consent: string | null;
}

/** The answer to each operation that the pages use. */
export interface Answers {
  about: About;
  activate: void;
  admit: void;
  answerQuestion: void;
  answerTill: void;
  askHolder: SignedPass | null;
  askQuestion: void;
  blockPaper: void;
  checkPin: string;
  claimCosts: void;
  closePeriod: void;
  correct: void;
  createScheme: SchemeId;
  decide: void;
  drawQr: { size: number; path: string };
  eraseFamily: void;
  erasures: Erasure[];
  families: Household[];
  family: Family;
  importList: void;
  importProgress: { running: boolean; percent: number; problem: string };
  inbox: Requests;
  issueCard: string;
  issueCoupons: void;
  journal: JournalLine[];
  letters: Letter[];
  linkKeys: void;
  movingCode: string;
  myFamily: Family;
  myPayouts: Payout[];
  myRequests: Requests;
  mySales: BookedSale[];
  myShop: Shop | null;
  newLetter: Letter;
  paymentFile: string;
  payouts: PayoutOverview;
  photo: string;
  places: Record<string, { name: string; trade: string }[]>;
  previewList: Forecast;
  readQr: string | null;
  readStatement: { debited: number; returned: number; known: number; foreign: number; doubtful: string[] };
  receipt: string;
  register: void;
  requestsOf: Requests;
  reverse: void;
  scan: Possible[];
  scanDigits: Possible[];
  setAccount: void;
  setState: void;
  shops: Shop[];
  show: { code: string; asked: TillRequest | null; paid: Purchase | null };
  signIn: void;
  totals: SchemeTotals[];
  turnDown: void;
  workingCards: Record<string, number>;
}
