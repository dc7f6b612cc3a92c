// A small Vue application on another site. It keeps key and client in its reactive data, as applications do.
import { Key, connect } from './tallystick.mjs';
import { createApp, h, reactive } from './vue.mjs';

/** Shows a button that makes a call, and the amounts of all events from a height on. */
export async function start(url, from) {
  const state = reactive({ key: await Key.generate(), amounts: [] });
  await state.key.save(state.key.account);
  state.ledger = await connect(url, { key: await Key.load(state.key.account) });
  state.form = { order: 9, to: state.key.account, amount: 1, purpose: 'SPORT', note: '', ages: [3] };
  const onClick = () => state.ledger.call('grants', 'Give', state.form);
  createApp(() => [h('button', { onClick }, 'Give'), h('p', `[${state.amounts}]`)]).mount('#app');
  follow(state, from);
}

async function follow(state, from) {
  for await (const { data } of state.ledger.stream('events', { contract: 'grants', from })) {
    state.amounts.push(data.value.amount);
  }
}
