// A small Vue application on another site. It keeps key and client in its reactive data, as applications do.
import { Key, connect } from './tallystick.js';
import { createApp, h, reactive } from './vue.mjs';

/** @import { Client } from './tallystick.js' */

/**
 * Shows a button that makes a call, and the amounts of all events from a height on.
 * @param {string} url of a gateway
 * @param {string} from
 */
export async function start(url, from) {
  const identity = reactive({ key: await Key.generate() });
  const { account } = identity.key;
  await identity.key.save(account);
  const state = reactive({
    ledger: await connect(url, { key: await Key.load(account) }),
    form: { order: 9, to: account, amount: 1, purpose: 'SPORT', note: '', ages: [3] },
    /** @type {string[]} */
    amounts: [],
  });
  const onClick = () => state.ledger.call('grants', 'Give', state.form);
  createApp(() => [h('button', { onClick }, 'Give'), h('p', `[${state.amounts}]`)]).mount('#app');
  follow(state, from);
}

/**
 * @param {{ledger: Client, amounts: string[]}} state
 * @param {string} from
 */
async function follow(state, from) {
  for await (const { data } of state.ledger.stream('events', { contract: 'grants', from })) {
    state.amounts.push(data.value.amount);
  }
}
