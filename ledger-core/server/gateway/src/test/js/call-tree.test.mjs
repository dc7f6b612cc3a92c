// Tests how the block explorer arranges the calls and events of a receipt.
import assert from 'node:assert/strict';
import test from 'node:test';
import { callTree } from '#gateway/js/page/call-tree.js';

/** @param {string} text such as `token.Transfer` */
function record(text) {
  const [contract, name] = text.split('.');
  return { contract, name };
}

/**
 * @param {string} caller
 * @param {string} callee
 * @param {number[]} numbers the depth, the first event and the number of events
 */
function nested(caller, callee, ...[depth, firstEvent, eventCount]) {
  return { caller, ...record(callee), depth, firstEvent, eventCount };
}

/**
 * @param {ReturnType<typeof callTree>['children'][number]} node
 * @returns {string}
 */
function outline(node) {
  if ('event' in node) {
    return node.event.name;
  }
  return `${node.caller ? `${node.caller}>` : ''}${node.call.name}(${node.children.map(outline).join(' ')})`;
}

test('an event belongs to the innermost call in progress, in the order of execution', () => {
  const events = ['shop.Begun', 'till.Opened', 'token.Moved', 'till.Closed', 'shop.Sold'].map(record);
  const calls = [
    nested('shop', 'till.Pay', 1, 1, 3),
    nested('till', 'token.Transfer', 2, 2, 1),
    nested('shop', 'stock.Take', 1, 4, 0),
  ];
  const tree = callTree({ call: record('shop.Buy'), events, calls }, []);
  assert.equal(outline(tree), 'Buy(Begun Pay(Opened Transfer(Moved) Closed) Take() Sold)');
});

test('a call or event is assigned to a part only if no other part can have caused it', () => {
  const parts = ['till.Pay', 'till.Refund', 'kv.Put'].map(record);
  const events = ['token.Moved', 'till.Refunded', 'kv.Changed'].map(record);
  const tree = callTree(
    { call: record('batch.Run'), events, calls: [nested('till', 'token.Transfer', 1, 0, 1)] },
    parts,
  );
  assert.equal(outline(tree), 'Run(Pay() Refund() Put(Changed) till>Transfer(Moved) Refunded)');
});
