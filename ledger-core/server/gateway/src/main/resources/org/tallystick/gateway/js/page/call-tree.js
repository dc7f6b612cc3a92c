// Arranges the calls and events of a receipt as a tree. Does not use the DOM.

/** @import { ContractRecord, Receipt } from '../../tallystick.js' */

/**
 * @typedef {object} CallNode
 * @property {ContractRecord} call a call between contracts has no value
 * @property {number} [part] its index in a batch, an order's step or a proposal
 * @property {string} [caller] the calling contract, if the parent is not that contract's call
 * @property {(CallNode | {event: ContractRecord})[]} children
 */

/**
 * A receipt does not say which part has made a call or emitted an event. It is assigned to a part only if no other part
 * can have caused it, and otherwise to the root.
 * @param {Pick<Receipt, 'call' | 'events' | 'calls'>} receipt
 * @param {ContractRecord[]} parts
 * @returns {CallNode}
 */
export function callTree({ call, events, calls = [] }, parts) {
  /** @type {CallNode[]} */
  const partNodes = parts.map((part, index) => ({ call: part, part: index, children: [] }));
  /** @type {CallNode} */
  const root = { call, children: [...partNodes] };
  /** @param {string} contract */
  const ownerOf = (contract) => {
    const candidates = [root, ...partNodes].filter((node) => node.call.contract === contract);
    return candidates.length === 1 ? candidates[0] : root;
  };
  /** @type {{node: CallNode, end: number}[]} the calls in progress, outermost first */
  const stack = [];
  let nextEvent = 0;
  /** @param {number} end */
  const addEventsBefore = (end) => {
    for (; nextEvent < Math.min(end, events.length); nextEvent++) {
      const event = events[nextEvent];
      const emitter = stack.findLast((frame) => frame.end > nextEvent)?.node ?? ownerOf(event.contract);
      emitter.children.push({ event });
    }
  };
  for (const { caller, contract, name, depth, firstEvent, eventCount } of calls) {
    addEventsBefore(firstEvent);
    stack.splice(depth - 1);
    const parent = stack.at(-1)?.node ?? ownerOf(caller);
    const node = { call: { contract, name }, ...(parent.call.contract !== caller && { caller }), children: [] };
    parent.children.push(node);
    stack.push({ node, end: firstEvent + eventCount });
  }
  addEventsBefore(events.length);
  return root;
}
