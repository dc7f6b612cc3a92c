// Derives the advice from the answers. Uses neither the DOM nor the network.

/** @typedef {Record<string, boolean | undefined>} Answers by the id of the question; undefined while it is open */
/** @typedef {'DATABASE' | 'LEDGER_OR_DATABASE' | 'LEDGER'} Verdict */
/** @typedef {'CLOSED' | 'HYBRID' | 'OPEN'} Network */
/** @typedef {(typeof QUESTIONS)[number]} Question */
/** @typedef {(typeof NETWORK_QUESTIONS)[number]} NetworkQuestion */
/** @typedef {(typeof CONCERNS)[number]} Concern */
/** @typedef {'kindpakket' | 'verrekenen' | 'zorglog'} Example */

/** The five questions that decide whether a ledger helps. */
export const QUESTIONS = /** @type {const} */ (['parties', 'owner', 'truth', 'order', 'rules']);

/** The two that decide on the kind of network. */
export const NETWORK_QUESTIONS = /** @type {const} */ (['strangersWrite', 'strangersVerify']);

/** Concerns that should be handled off-chain. */
export const CONCERNS = /** @type {const} */ (['persons', 'health', 'documents', 'money', 'secrets', 'decisions']);

/** The minimum score at which a ledger probably helps. */
export const ENOUGH = 4;

const ALL_YES = Object.fromEntries(QUESTIONS.map((id) => [id, true]));
const ABOUT_PEOPLE = { ...ALL_YES, strangersWrite: false, strangersVerify: false, persons: true, money: true };

/** @type {Record<Example, Answers>} the worked examples */
export const EXAMPLES = {
  kindpakket: { ...ABOUT_PEOPLE, owner: false, decisions: true },
  verrekenen: { ...ABOUT_PEOPLE, owner: false, documents: true },
  zorglog: { ...ABOUT_PEOPLE, health: true, secrets: true },
};

/**
 * @param {Answers} answers
 * @returns {number} how many of the five questions have the answer yes
 */
export function score(answers) {
  return QUESTIONS.filter((id) => answers[id]).length;
}

/**
 * @param {Answers} answers
 * @returns {number} how many of the five questions are open
 */
export function openQuestions(answers) {
  return QUESTIONS.filter((id) => answers[id] === undefined).length;
}

/**
 * A party that all accept as the operator can do with a database what a ledger does, whatever the score.
 * @param {Answers} answers
 * @returns {Verdict | undefined} nothing while one of the five questions is open
 */
export function verdictOf(answers) {
  if (openQuestions(answers) > 0) {
    return undefined;
  }
  if (score(answers) < ENOUGH) {
    return 'DATABASE';
  }
  return answers.owner ? 'LEDGER' : 'LEDGER_OR_DATABASE';
}

/**
 * @param {Answers} answers
 * @returns {Question[]} the questions with the answer yes, whose needs a database must then meet in another way
 */
export function needsBesideDatabase(answers) {
  return QUESTIONS.filter((id) => answers[id]);
}

/**
 * @param {Answers} answers
 * @returns {Network | undefined} nothing while an answer that matters is open
 */
export function networkOf({ strangersWrite, strangersVerify }) {
  if (strangersWrite) {
    return 'OPEN';
  }
  if (strangersWrite === undefined || strangersVerify === undefined) {
    return undefined;
  }
  return strangersVerify ? 'HYBRID' : 'CLOSED';
}

/**
 * Data about health is personal data too.
 * @param {Answers} answers
 * @returns {Concern[]} the concerns that must be handled off-chain
 */
export function besideTheChain(answers) {
  return CONCERNS.filter((id) => answers[id] || (id === 'persons' && answers.health));
}

/**
 * @param {Answers} answers
 * @returns {boolean} whether the public could read a chain that is about people or secrets
 */
export function isExposed(answers) {
  const isPublic = networkOf(answers) === 'OPEN' || networkOf(answers) === 'HYBRID';
  return isPublic && Boolean(answers.persons || answers.health || answers.secrets);
}

/**
 * @param {Record<string, string>} values of a form or of an address; what is not `yes` or `no` counts as open
 * @returns {Answers}
 */
export function parseAnswers(values) {
  const given = [...QUESTIONS, ...NETWORK_QUESTIONS, ...CONCERNS].filter((id) => ['yes', 'no'].includes(values[id]));
  return Object.fromEntries(given.map((id) => [id, values[id] === 'yes']));
}

/**
 * @param {Answers} answers
 * @returns {Record<string, string>} as {@link parseAnswers} reads them
 */
export function formatAnswers(answers) {
  const given = Object.entries(answers).filter(([, answer]) => answer !== undefined);
  return Object.fromEntries(given.map(([id, answer]) => [id, answer ? 'yes' : 'no']));
}
