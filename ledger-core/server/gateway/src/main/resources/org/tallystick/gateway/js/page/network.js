// Shows the network as the node sees it: a diagram, and the cause and remedy of each problem.
import { svg } from './charts.js';
import { badge, el, lines, note } from './elements.js';
import { number } from './formats.js';
import { operatorText, quorumSentence } from './health.js';
import { MAX_DRAWN, MAX_NAMED, allLinks, ringPositions } from './network-graph.js';
import { session } from './session.js';
import { findText, phrase, t } from './texts.js';

/** @import { Finding, ValidatorStatus } from '../client/client.js' */
/** @import { Child } from './elements.js' */
/** @import { LinkState, Position } from './network-graph.js' */

/** @typedef {{leader?: string, validators: ValidatorStatus[], findings: Finding[]}} Network */

/** @type {LinkState[]} in drawing order, so that a missing link is on top */
const LINK_STATES = ['up', 'unknown', 'down'];

/** A longer height does not fit in a box together with the word for block. */
const MAX_LABELLED_DIGITS = 4;

/** These findings name no peer, but are not about this node's validator either. */
const LEDGER_CAUSES = ['NO_QUORUM', 'VALIDATORS_OFFLINE', 'CONSENSUS_DELAYED', 'RELEASE_PENDING', 'MINORITY_THRESHOLD'];

/** @returns {Network} as of the last status */
export function currentNetwork() {
  const { validators, health } = session.status;
  return { leader: validators.find(({ leads }) => leads)?.name, validators, findings: health.findings };
}

/**
 * @param {Network} network
 * @param {ValidatorStatus} validator
 */
export function findingsOf({ findings }, { name, connection }) {
  return findings.filter(({ peer, cause }) =>
    connection === 'SELF' ? !peer && cause !== 'NOTICE' && !LEDGER_CAUSES.includes(cause) : peer === name,
  );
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
 * @param {Network} network
 * @param {string} name
 * @returns {Child}
 */
export function validatorName({ validators }, name) {
  const place = validators.findIndex((validator) => validator.name === name) + 1;
  const isNumbered = place > 0 && validators.length > MAX_NAMED && validators.length <= MAX_DRAWN;
  return [isNumbered && el('span.soft', `${place}.\u00a0`), el('bdi', name)];
}

/**
 * @param {ValidatorStatus} validator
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
 * @param {Network} network
 * @param {number} index of a validator
 * @param {Position} position
 */
function vertex(network, index, { x, y }) {
  const validator = network.validators[index];
  const [finding] = findingsOf(network, validator);
  const isNamed = network.validators.length <= MAX_NAMED;
  const element = el(
    'div.vertex',
    { title: validator.name },
    isNamed ? [el('bdi', validator.name), el('span.state', shortState(validator, finding))] : index + 1,
    validator.name === network.leader && leaderMark(),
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
 * @param {Network} network
 * @param {LinkState[]} states
 */
function legend(network, states) {
  const { leader, validators } = network;
  const hasProblem = validators.some((validator) => findingsOf(network, validator).length > 0);
  const sample = (/** @type {LinkState} */ state) =>
    svg('svg', { viewBox: '0 0 28 12' }, svg('path', { class: state, d: 'M2 6H26' }));
  return el(
    'ul.legend',
    { 'aria-hidden': 'true' },
    validators.some(({ connection }) => connection === 'SELF') && el('li', el('span.self'), t('nodes.thisNode')),
    leader && el('li', leaderMark(), t('network.leader')),
    hasProblem && el('li', problemMark(), t('network.problem')),
    states.map((state) => el('li', sample(state), findText(`link.${state}`))),
  );
}

/**
 * Draws the validators and their links. Shapes and dashes carry the meaning; colour only repeats it.
 * @param {Network} network
 * @returns {HTMLElement | null} null if there are too many validators to draw
 */
function networkDiagram(network) {
  const count = network.validators.length;
  if (count > MAX_DRAWN) {
    return null;
  }
  const positions = ringPositions(count);
  const links = allLinks(network.validators);
  const linksIn = (/** @type {LinkState} */ state) => links.filter((link) => link.state === state);
  const states = LINK_STATES.filter((state) => linksIn(state).length > 0);
  const point = (/** @type {number} */ index) => `${positions[index].x} ${positions[index].y}`;
  const paths = states.map((state) => {
    const segments = linksIn(state).map(({ from, to }) => `M${point(from)}L${point(to)}`);
    return svg('path', { class: state, d: segments.join('') });
  });
  const summary = phrase('network.summary', { count, up: linksIn('up').length, links: links.length }).join('');
  const leader = network.leader ? phrase('network.leaderIs', { name: network.leader }).join('') : '';
  const diagram = el(
    count <= MAX_NAMED ? 'div.diagram.boxes' : 'div.diagram.dots',
    { role: 'img', 'aria-label': `${summary} ${leader}`.trim(), 'data-validators': count },
    svg('svg', { viewBox: '0 0 100 100', preserveAspectRatio: 'none' }, ...paths),
    positions.map((position, index) => vertex(network, index, position)),
  );
  return el('figure.network', diagram, legend(network, states));
}

/**
 * Names the leader where the diagram does not.
 * @param {Network} network
 */
function leaderSentence(network) {
  const { leader, validators } = network;
  const name = leader && validators.length > MAX_NAMED && validatorName(network, leader);
  return name ? el('p.soft', phrase('network.leaderIs', { name })) : null;
}

/** Renders the current diagram, with the leader and the quorum in words. */
export async function networkFigure() {
  const network = currentNetwork();
  return [networkDiagram(network), leaderSentence(network), quorumSentence(session.status)];
}

/**
 * @param {Network} network
 * @param {Finding} finding
 */
function subjectOf(network, { peer, cause }) {
  return peer ? validatorName(network, peer) : t(LEDGER_CAUSES.includes(cause) ? 'network.title' : 'nodes.thisNode');
}

/**
 * One line per finding. It has no changing figures, so that a screen reader can announce each change.
 * @param {Network} network
 */
export function causeList(network) {
  const items = network.findings.map((finding) =>
    el('div.between', el('span', subjectOf(network, finding)), ' ', causeBadge(finding)),
  );
  return items.length > 0 && lines(items);
}

/**
 * A finding with its text and remedy.
 * @param {Network} network
 * @param {Finding} finding
 */
export function findingNote(network, finding) {
  return note(
    'warn',
    el('h3', subjectOf(network, finding), ': ', causeTitle(finding)),
    el('p', operatorText(finding.text)),
    finding.remedy !== '' && el('p', el('strong', `${t('network.remedy')}: `), operatorText(finding.remedy)),
  );
}
