// The geometry and the links of the network diagram. Does not use the DOM.

/** @import { ValidatorStatus } from '../client/client.js' */

/** @typedef {'up' | 'down' | 'unknown'} LinkState */
/** @typedef {{x: number, y: number}} Position in percent of the diagram's width and height */

/** Up to this many validators are drawn as boxes with their names, and more as numbered dots. */
export const MAX_NAMED = 7;

/** More dots would overlap on a phone. */
export const MAX_DRAWN = 28;

const CENTRE = 50;
const RADII_OF_BOXES = { x: 35.5, y: 39 };
const RADII_OF_DOTS = { x: 44, y: 44 };

/**
 * Places validators clockwise on a ring that fills the diagram.
 * @param {number} count from 1 to MAX_DRAWN
 * @returns {Position[]}
 */
export function ringPositions(count) {
  const radii = count <= MAX_NAMED ? RADII_OF_BOXES : RADII_OF_DOTS;
  // A row and a square leave more room than a column and a diamond.
  const start = count === 2 || count === 4 ? -0.5 : 0;
  const angles = Array.from({ length: count }, (_, index) => (2 * Math.PI * (start + index)) / count);
  const across = spread(angles.map(Math.sin), radii.x);
  const down = spread(
    angles.map((angle) => -Math.cos(angle)),
    radii.y,
  );
  return across.map((x, index) => ({ x, y: down[index] }));
}

/**
 * Scales coordinates so that they extend by the radius on both sides of the centre.
 * @param {number[]} values
 * @param {number} radius
 */
function spread(values, radius) {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const isFlat = high - low < 1e-9;
  return values.map((value) => (isFlat ? CENTRE : CENTRE + radius * ((2 * (value - low)) / (high - low) - 1)));
}

/**
 * Whether two validators are connected. This node knows its own links. Any other link is up if neither end denies it
 * and at least one reports it.
 * @param {ValidatorStatus} first
 * @param {ValidatorStatus} second
 * @returns {LinkState}
 */
export function linkState(first, second) {
  const connections = [first.connection, second.connection];
  if (connections.includes('SELF')) {
    return connections.includes('NONE') ? 'down' : 'up';
  }
  const reports = [first.connectedTo?.includes(second.name), second.connectedTo?.includes(first.name)];
  if (reports.includes(false)) {
    return 'down';
  }
  return reports.includes(true) ? 'up' : 'unknown';
}

/**
 * @param {ValidatorStatus[]} validators
 * @returns {{from: number, to: number, state: LinkState}[]} each pair once, by the indexes of its ends
 */
export function allLinks(validators) {
  return validators.flatMap((first, from) =>
    validators.slice(0, from).map((second, to) => ({ from, to, state: linkState(first, second) })),
  );
}

/**
 * @param {ValidatorStatus} validator
 * @param {ValidatorStatus[]} validators including that one
 * @returns {Record<LinkState, string[]>} the names of the others, by the state of the link to them
 */
export function linksOf(validator, validators) {
  /** @type {Record<LinkState, string[]>} */
  const names = { up: [], down: [], unknown: [] };
  for (const other of validators) {
    if (other !== validator) {
      names[linkState(validator, other)].push(other.name);
    }
  }
  return names;
}
