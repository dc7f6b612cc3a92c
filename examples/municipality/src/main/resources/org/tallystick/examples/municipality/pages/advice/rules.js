// Derives the advice from the answers. Uses neither the DOM nor the network.

/** @typedef {Record<string, boolean | undefined>} Answers keyed by question id; undefined if unanswered */
/** @typedef {'DATABASE' | 'LEDGER_OR_DATABASE' | 'LEDGER'} Verdict */
/** @typedef {'CLOSED' | 'HYBRID' | 'OPEN'} Network */
/** @typedef {(typeof QUESTIONS)[number]} Question */
/** @typedef {(typeof NETWORK_QUESTIONS)[number]} NetworkQuestion */
/** @typedef {(typeof CONCERNS)[number]} Concern */
/** @typedef {'kindpakket' | 'verrekenen' | 'zorglog'} Example */

/** The five questions that decide whether a ledger helps. */
export const QUESTIONS = /** @type {const} */ (['parties', 'owner', 'truth', 'order', 'rules']);

/** The two questions that determine the network type. */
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
 * @returns {number} how many of the five questions are answered yes
 */
export function score(answers) {
  return QUESTIONS.filter((id) => answers[id]).length;
}

/**
 * @param {Answers} answers
 * @returns {number} how many of the five questions are unanswered
 */
export function openQuestions(answers) {
  return QUESTIONS.filter((id) => answers[id] === undefined).length;
}

/**
 * If all parties accept one operator, a database can do the job of a ledger, regardless of the score.
 * @param {Answers} answers
 * @returns {Verdict | undefined} undefined until all five questions are answered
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
 * @returns {Question[]} the questions answered yes, whose requirements a database must meet in some other way
 */
export function needsBesideDatabase(answers) {
  return QUESTIONS.filter((id) => answers[id]);
}

/**
 * @param {Answers} answers
 * @returns {Network | undefined} undefined while a relevant question is unanswered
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
 * @param {Record<string, string>} values from a form or a URL; anything but `yes` or `no` counts as unanswered
 * @returns {Answers}
 */
export function parseAnswers(values) {
  const given = [...QUESTIONS, ...NETWORK_QUESTIONS, ...CONCERNS].filter((id) => ['yes', 'no'].includes(values[id]));
  return Object.fromEntries(given.map((id) => [id, values[id] === 'yes']));
}

/**
 * @param {Answers} answers
 * @returns {Record<string, string>} in the format that {@link parseAnswers} accepts
 */
export function formatAnswers(answers) {
  const given = Object.entries(answers).filter(([, answer]) => answer !== undefined);
  return Object.fromEntries(given.map(([id, answer]) => [id, answer ? 'yes' : 'no']));
}
