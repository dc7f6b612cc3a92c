// Shows the node's diagnosis of the network: a diagram, and the cause and remedy of each problem.
import { svg } from './charts.js';
import { badge, el, lines, note } from './elements.js';
import { number } from './formats.js';
import { operatorText, quorumSentence } from './health.js';
import { MAX_DRAWN, MAX_NAMED, allLinks, ringPositions } from './network-graph.js';
import { session } from './session.js';
import { findText, phrase, t } from './texts.js';

/** @import { Diagnosis, Finding, ValidatorState } from '../client/client.js' */
/** @import { Child } from './elements.js' */
/** @import { LinkState, Position } from './network-graph.js' */
/** @import { Status } from './session.js' */

/** @type {LinkState[]} in drawing order, so that a missing link is on top */
const LINK_STATES = ['up', 'unknown', 'down'];

/** A longer height does not fit in a box together with the word for block. */
const MAX_LABELLED_DIGITS = 4;

/** @type {WeakMap<Status, Promise<Diagnosis>>} */
const diagnoses = new WeakMap();

/**
 * Reads the diagnosis once per status, so that all parts of a screen show the same one.
 * @returns {Promise<Diagnosis>}
 */
export function readDiagnosis() {
  const diagnosis = diagnoses.get(session.status) ?? session.client.diagnosis();
  diagnoses.set(session.status, diagnosis);
  return diagnosis;
}

/**
 * @param {Diagnosis} diagnosis
 * @param {string} name of a validator
 */
export function findingsOf({ findings }, name) {
  return findings.filter(({ validator }) => validator === name);
}

/** @param {Finding} finding its cause may be newer than this page */
function causeTitle({ cause }) {
  return findText(`cause.${cause}`) ?? cause;
}

/** @param {Finding} finding */
export function causeBadge(finding) {
  return badge('bad', causeTitle(finding));
}

/**
 * A validator's name, after its number if the diagram uses numbers.
 * @param {Diagnosis} diagnosis
 * @param {string} name
 * @returns {Child}
 */
export function validatorName({ validators }, name) {
  const place = validators.findIndex((validator) => validator.name === name) + 1;
  const isNumbered = place > 0 && validators.length > MAX_NAMED && validators.length <= MAX_DRAWN;
  return [isNumbered && el('span.soft', `${place}.\u00a0`), el('bdi', name)];
}

/**
 * @param {ValidatorState} validator
 * @param {Finding | undefined} finding
 * @returns {Child}
 */
function shortState({ height, lag }, finding) {
  if (finding) {
    return finding.cause === 'BEHIND' && lag ? lagText(lag) : causeTitle(finding);
  }
  if (height == null) {
    return t('network.unknown');
  }
  return height.length > MAX_LABELLED_DIGITS
    ? `#${number(height)}`
    : phrase('network.height', { height: number(height) });
}

/** @param {string} lag in blocks */
export function lagText(lag) {
  return phrase('network.lag', { count: number(lag) });
}

/**
 * @param {Diagnosis} diagnosis
 * @param {number} index of a validator
 * @param {Position} position
 */
function vertex(diagnosis, index, { x, y }) {
  const validator = diagnosis.validators[index];
  const [finding] = findingsOf(diagnosis, validator.name);
  const isNamed = diagnosis.validators.length <= MAX_NAMED;
  const element = el(
    'div.vertex',
    { title: validator.name },
    isNamed ? [el('bdi', validator.name), el('span.state', shortState(validator, finding))] : index + 1,
    validator.name === diagnosis.leader && leaderMark(),
    finding && problemMark(),
  );
  element.classList.toggle('self', validator.connection === 'SELF');
  element.classList.toggle('faulty', finding !== undefined);
  Object.assign(element.style, { left: `${x}%`, top: `${y}%` }); // the content security policy forbids the attribute
  return element;
}

function leaderMark() {
  return el('span.mark.leader', '★');
}

function problemMark() {
  return el('span.mark.problem', '!');
}

/**
 * Explains only the symbols that the diagram contains.
 * @param {Diagnosis} diagnosis
 * @param {LinkState[]} states
 */
function legend({ leader, validators, findings }, states) {
  const sample = (/** @type {LinkState} */ state) =>
    svg('svg', { viewBox: '0 0 28 12' }, svg('path', { class: state, d: 'M2 6H26' }));
  return el(
    'ul.legend',
    { 'aria-hidden': 'true' },
    validators.some(({ connection }) => connection === 'SELF') && el('li', el('span.self'), t('nodes.thisNode')),
    leader && el('li', leaderMark(), t('network.leader')),
    findings.some(({ validator }) => validator) && el('li', problemMark(), t('network.problem')),
    states.map((state) => el('li', sample(state), findText(`link.${state}`))),
  );
}

/**
 * Draws the validators and their links. Shapes and dashes carry the meaning; colour only repeats it.
 * @param {Diagnosis} diagnosis
 * @returns {HTMLElement | null} null if there are too many validators to draw
 */
function networkDiagram(diagnosis) {
  const count = diagnosis.validators.length;
  if (count > MAX_DRAWN) {
    return null;
  }
  const positions = ringPositions(count);
  const links = allLinks(diagnosis.validators);
  const linksIn = (/** @type {LinkState} */ state) => links.filter((link) => link.state === state);
  const states = LINK_STATES.filter((state) => linksIn(state).length > 0);
  const point = (/** @type {number} */ index) => `${positions[index].x} ${positions[index].y}`;
  const paths = states.map((state) => {
    const segments = linksIn(state).map(({ from, to }) => `M${point(from)}L${point(to)}`);
    return svg('path', { class: state, d: segments.join('') });
  });
  const summary = phrase('network.summary', { count, up: linksIn('up').length, links: links.length }).join('');
  const leader = diagnosis.leader ? phrase('network.leaderIs', { name: diagnosis.leader }).join('') : '';
  const diagram = el(
    count <= MAX_NAMED ? 'div.diagram.boxes' : 'div.diagram.dots',
    { role: 'img', 'aria-label': `${summary} ${leader}`.trim(), 'data-validators': count },
    svg('svg', { viewBox: '0 0 100 100', preserveAspectRatio: 'none' }, ...paths),
    positions.map((position, index) => vertex(diagnosis, index, position)),
  );
  return el('figure.network', diagram, legend(diagnosis, states));
}

/**
 * Names the leader where the diagram does not.
 * @param {Diagnosis} diagnosis
 */
function leaderSentence(diagnosis) {
  const { leader, validators } = diagnosis;
  const name = leader && validators.length > MAX_NAMED && validatorName(diagnosis, leader);
  return name ? el('p.soft', phrase('network.leaderIs', { name })) : null;
}

/** Renders the current diagram, with the leader and the quorum in words. */
export async function networkFigure() {
  const diagnosis = await readDiagnosis();
  return [networkDiagram(diagnosis), leaderSentence(diagnosis), quorumSentence(session.status)];
}

/**
 * @param {Diagnosis} diagnosis
 * @param {Finding} finding
 */
function subjectOf(diagnosis, { validator }) {
  return validator ? validatorName(diagnosis, validator) : t('network.node');
}

/**
 * One line per finding. It has no changing figures, so that a screen reader can announce each change.
 * @param {Diagnosis} diagnosis
 */
export function causeList(diagnosis) {
  const items = diagnosis.findings.map((finding) =>
    el('div.between', el('span', subjectOf(diagnosis, finding)), ' ', causeBadge(finding)),
  );
  return items.length > 0 && lines(items);
}

/**
 * A finding with its evidence and remedy.
 * @param {Diagnosis} diagnosis
 * @param {Finding} finding
 */
export function findingNote(diagnosis, finding) {
  return note(
    'warn',
    el('h3', subjectOf(diagnosis, finding), ': ', causeTitle(finding)),
    el('p', operatorText(finding.evidence)),
    el('p', el('strong', `${t('network.remedy')}: `), operatorText(finding.remedy)),
  );
}
