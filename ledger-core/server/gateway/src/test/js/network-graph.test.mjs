import assert from 'node:assert/strict';
import test from 'node:test';
import { MAX_DRAWN, MAX_NAMED, allLinks, linkState, linksOf, ringPositions } from '#gateway/js/page/network-graph.js';

/** @import { ValidatorStatus } from '#gateway/js/client/client.js' */

/**
 * @param {string} name
 * @param {ValidatorStatus['connection']} connection
 * @param {string[]} [connectedTo]
 * @returns {ValidatorStatus}
 */
function validator(name, connection, connectedTo) {
  const counts = { power: '1', proposed: '0', signed: '0' };
  return { name, node: name, connection, online: true, leads: false, connectedTo, ...counts };
}

test('this node knows its own links, whatever a peer reports', () => {
  const self = validator('a', 'SELF');

  assert.equal(linkState(self, validator('b', 'INBOUND', [])), 'up');
  assert.equal(linkState(validator('b', 'NONE', ['a']), self), 'down');
});

test('a link between two peers is down if either denies it, and unknown if neither reports', () => {
  /** @type {(first?: string[], second?: string[]) => string} */
  const state = (first, second) => linkState(validator('b', 'INBOUND', first), validator('c', 'NONE', second));

  assert.deepEqual(
    [state(['c'], ['b']), state(['c']), state(['c'], []), state([]), state()],
    ['up', 'up', 'down', 'down', 'unknown'],
  );
});

test('each pair has one link', () => {
  const validators = [
    validator('a', 'SELF'),
    validator('b', 'OUTBOUND', ['a', 'c']),
    validator('c', 'NONE'),
    validator('d', 'NONE'),
  ];

  assert.equal(allLinks(validators).length, 6);
  assert.deepEqual(linksOf(validators[2], validators), { up: ['b'], down: ['a'], unknown: ['d'] });
});

test('validators of any number stay inside the diagram and do not overlap', () => {
  for (let count = 1; count <= MAX_DRAWN; count++) {
    const [width, height] = count <= MAX_NAMED ? [29, 15] : [9, 9]; // in percent, as in network.css
    const positions = ringPositions(count);
    for (const [index, { x, y }] of positions.entries()) {
      assert.ok(Math.abs(x - 50) + width / 2 <= 50.001 && Math.abs(y - 50) + height / 2 <= 50, `${count}`);
      for (const other of positions.slice(0, index)) {
        const [across, down] = [Math.abs(other.x - x), Math.abs(other.y - y)];
        const isApart = count <= MAX_NAMED ? across > width || down > height : Math.hypot(across, down) > width;
        assert.ok(isApart, `${index} of ${count}`);
      }
    }
  }
});
