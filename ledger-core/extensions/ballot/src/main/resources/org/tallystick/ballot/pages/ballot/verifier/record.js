// First pass over a record: reads the entries and event chain and determines which ballots count. Verifies no proofs.
import { check } from '../../../js/client/errors.js';
import { parseObject, readElection } from '../election.js';
import { parseJson, textOf } from '../json.js';
import { checkedHash, entriesOf } from './archive.js';
import * as messages from './messages.js';
import { MAX_TRUSTEES } from './trustees.js';

/** @import { Election } from '../election.js' */
/** @import { Entry, Place } from './archive.js' */
/** @import { Form } from './messages.js' */

/** @typedef {Place & {number: number, weight: number}} CastBallot its weight is 0 if a later one has replaced it */
/** @typedef {ReturnType<typeof messages.DECRYPTION>} Decryption */

/**
 * @typedef {object} Setup
 * @property {Election} election
 * @property {Uint8Array} electionBytes
 * @property {ReturnType<typeof messages.TRUSTEES>} trustees
 * @property {string} credentialList the hash of the list
 * @property {Map<string, number>} weights of each listed credential
 */

const VERSION = 1;
const MAX_CREDENTIALS = 500_000;
const MAX_TOTAL_WEIGHT = 1_000_000_000;
const MAX_BALLOTS = 500_000;

/** The Setup event references the most data files. */
const MAX_WAITING_DATA = 4;
const LISTED_CREDENTIAL = /^([0-9a-f]{64})(?:,(0|[1-9]\d{0,17}))?$/;

/** @type {Record<string, string[]>} for each type of event, the types that may precede it */
const MAY_FOLLOW = {
  Setup: [''],
  Ballot: ['Setup', 'Ballot'],
  EndBallots: ['Setup', 'Ballot'],
  EncryptedTally: ['EndBallots'],
  PartialDecryption: ['EncryptedTally', 'PartialDecryption'],
  Result: ['EncryptedTally', 'PartialDecryption'],
};

/** @param {string} json the list of credentials, which may be too long for `parseJson` */
function weightsOf(json) {
  check(json === '[]' || (json.startsWith('["') && json.endsWith('"]')), 'the credentials are no list of texts');
  const listed = json === '[]' ? [] : json.slice('["'.length, -'"]'.length).split('","', MAX_CREDENTIALS + 1);
  /** @type {Map<string, number>} */
  const weights = new Map();
  let total = 0;
  for (const item of listed) {
    const [, credential, weight = '1'] = LISTED_CREDENTIAL.exec(item) ?? [];
    check(credential, `credential ${weights.size + 1} is malformed`);
    check(!weights.has(credential), `credential ${weights.size + 1} is listed twice`, 'CREDENTIAL_LIST');
    weights.set(credential, Number(weight));
    total += Number(weight);
  }
  const fits = weights.size <= MAX_CREDENTIALS && total <= MAX_TOTAL_WEIGHT;
  check(fits, 'the credentials are too many, or weigh too much', 'TOO_LARGE');
  return weights;
}

/** A record's contents in event order. Ballots are not held in memory. */
export class PollRecord {
  /** @type {Setup | undefined} */
  #setup;

  /** @type {Map<string, Entry>} the data since the last event, by its hash */
  #waiting = new Map();

  /** @type {Set<string>} */
  #ballotHashes = new Set();

  /** @type {Map<string, CastBallot>} the last ballot of each credential */
  counted = new Map();

  /** @type {CastBallot[]} */
  ballots = [];

  /** @type {{ballots: number, weight: number, sums: ReturnType<typeof messages.TALLY>} | undefined} */
  tally;

  /** @type {Map<number, Decryption>} by the number of the trustee, from 1 */
  decryptions = new Map();

  /** @type {number[][] | undefined} */
  result;

  /** Before the first event its type and hash are empty. */
  lastEvent = { height: -1, type: '', hash: '' };

  /**
   * @param {Blob} file
   * @param {(position: number) => void} onRead gets the place in the file after each entry; what it throws ends the pass
   * @returns {Promise<PollRecord>}
   * @throws {LedgerError} with a fault as its reason
   */
  static async read(file, onRead) {
    const record = new PollRecord();
    const entries = entriesOf(file);
    const { value: first } = await entries.next();
    check(first?.name === 'BELENIOS', 'the file does not begin with the header of Belenios', 'ARCHIVE');
    const { version } = messages.HEADER(parseJson(first.content));
    check(version === VERSION, `version ${version} of the archive is not supported`, 'UNSUPPORTED');
    for await (const entry of entries) {
      const hash = await checkedHash(entry);
      await (entry.name.endsWith('.event.json') ? record.#addEvent(hash, entry) : record.#addData(hash, entry));
      onRead(entry.start + entry.size);
    }
    check(record.#waiting.size === 0, 'the file ends with data that no event refers to', 'ARCHIVE');
    return record;
  }

  /** The total weight of the counted ballots. */
  get weight() {
    return this.ballots.reduce((total, { weight }) => total + weight, 0);
  }

  get setup() {
    check(this.#setup, 'the record has no event', 'ARCHIVE');
    return this.#setup;
  }

  /**
   * @param {string} hash
   * @param {Entry} entry
   */
  #addData(hash, entry) {
    const isExpected = this.#waiting.size < MAX_WAITING_DATA && !this.#waiting.has(hash);
    check(isExpected, 'the file has data that no event refers to', 'ARCHIVE');
    this.#waiting.set(hash, entry);
  }

  /** @param {string | undefined} hash */
  #take(hash = '') {
    const entry = this.#waiting.get(hash);
    check(entry, 'an event refers to data that does not stand before it', 'ARCHIVE');
    this.#waiting.delete(hash);
    return entry;
  }

  /**
   * @template Value
   * @param {Form<Value>} form
   * @param {string | undefined} hash
   */
  #takeMessage(form, hash) {
    return messages.readMessage(form, this.#take(hash).content);
  }

  /**
   * @param {string} hash
   * @param {Entry} entry
   */
  async #addEvent(hash, entry) {
    const { parent = '', height, type, payload } = messages.readMessage(messages.EVENT, entry.content);
    const last = this.lastEvent;
    check(parent === last.hash && height === last.height + 1, `event ${height} does not follow the last`, 'CHAIN');
    const isInOrder = Object.hasOwn(MAY_FOLLOW, type) && MAY_FOLLOW[type].includes(last.type);
    check(isInOrder, `event ${height} has a type that cannot stand there`, 'ORDER');
    check((type === 'EndBallots') === (payload === undefined), `event ${height} has no payload, or needs none`);
    if (type === 'Setup') {
      await this.#addSetup(payload);
    } else if (type === 'Ballot') {
      this.#addBallot(this.#take(payload));
    } else if (type === 'EncryptedTally') {
      this.#addTally(payload);
    } else if (type === 'PartialDecryption') {
      this.#addDecryption(payload);
    } else if (type === 'Result') {
      this.result = this.#takeMessage(messages.RESULT, payload).result;
    }
    check(this.#waiting.size === 0, 'the file has data that no event refers to', 'ARCHIVE');
    this.lastEvent = { height, type, hash };
  }

  /** @param {string | undefined} payload */
  async #addSetup(payload) {
    const hashes = this.#takeMessage(messages.SETUP, payload);
    // Use the election and trustees exactly as stored, since other implementations add names to them.
    const electionBytes = this.#take(hashes.election).content;
    this.#setup = {
      electionBytes,
      election: await readElection(electionBytes),
      trustees: messages.TRUSTEES(parseJson(this.#take(hashes.trustees).content)),
      credentialList: hashes.credentials,
      weights: weightsOf(textOf(this.#take(hashes.credentials).content)),
    };
  }

  /** @param {Entry} entry */
  #addBallot({ content, ...place }) {
    const number = this.ballots.length + 1;
    check(number <= MAX_BALLOTS, `the record has more than ${MAX_BALLOTS} ballots`, 'TOO_LARGE');
    check(!this.#ballotHashes.has(place.name), `ballot ${number} stands in the record twice`, 'REPLAY');
    this.#ballotHashes.add(place.name);
    const { credential } = parseObject(content);
    const weight = this.setup.weights.get(credential);
    check(weight !== undefined, `the credential of ballot ${number} is not listed`, 'UNLISTED_CREDENTIAL');
    const replaced = this.counted.get(credential);
    if (replaced) {
      replaced.weight = 0;
    }
    const ballot = { ...place, number, weight };
    this.counted.set(credential, ballot);
    this.ballots.push(ballot);
  }

  /** @param {string | undefined} payload */
  #addTally(payload) {
    const sized = this.#takeMessage(messages.SIZED_TALLY, payload);
    const sums = this.#takeMessage(messages.TALLY, sized.encrypted_tally);
    this.tally = { ballots: sized.num_tallied, weight: sized.total_weight, sums };
  }

  /** @param {string | undefined} payload */
  #addDecryption(payload) {
    const { owner, payload: hash } = this.#takeMessage(messages.OWNED, payload);
    const isPossible = owner >= 1 && owner <= MAX_TRUSTEES && !this.decryptions.has(owner);
    check(isPossible, `trustee ${owner} does not exist, or decrypts twice`, 'DECRYPTION');
    this.decryptions.set(owner, this.#takeMessage(messages.DECRYPTION, hash));
  }
}
