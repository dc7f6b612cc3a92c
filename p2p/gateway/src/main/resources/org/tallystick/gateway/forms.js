// Forms for calls and queries, made from the schema.
import { encodeCall, toHex } from './tallystick.js';
import {
  action,
  blockLink,
  el,
  facts,
  fill,
  link,
  note,
  output,
  sentence,
  session,
  show,
  story,
  t,
  title,
  unitOf,
  withAssets,
} from './parts.js';

const ID = '\\s*[0-9a-fA-F]{64}\\s*';
let lists = 0;

/** Each control is `{node, read}`, where read() gives its value as the client takes it. */
export function choice(name, options, selected) {
  const select = el(
    'select',
    options.map(([value, text]) => el('option', { value, selected: value === selected }, text)),
  );
  return { node: el('label', name, select), read: () => select.value };
}

function input(name, attributes, hint, read, known = []) {
  const list =
    known.length > 0 &&
    el(
      'datalist',
      { id: `known-${lists++}` },
      known.map(([value, text]) => el('option', { value }, text)),
    );
  const field = el('input', { autocomplete: 'off', list: list.id, ...attributes });
  return { node: [el('label', name, hint && el('small', hint), field), list], read: () => read(field.value) };
}

function numeric(type, name) {
  const { name: unit, digits } = unitOf(type);
  const pattern = `${type.type === 'amount' ? '' : '-?'}\\d+${digits ? `([.,]\\d{1,${digits}})?` : ''}`;
  return input(name, { required: true, pattern, inputmode: type.type === 'amount' && 'decimal' }, unit, (text) => {
    const [whole, fraction = ''] = text.split(/[.,]/);
    return String(BigInt(whole + fraction.padEnd(digits, '0')));
  });
}

function checkbox(name) {
  const box = el('input', { type: 'checkbox' });
  return { node: el('label', box, name), read: () => box.checked };
}

/** A control, and below it another that depends on its value. */
export function depending(first, second, combine) {
  const place = el('div');
  let inner;
  first.node.oninput = () => fill(place, (inner = second(first.read()))?.node);
  first.node.oninput();
  return { node: [first.node, place], read: () => combine(first.read(), inner?.read()) };
}

function list(name, max, item) {
  const [items, place] = [[], el('div')];
  const button = (word, change) =>
    el(
      'button',
      {
        type: 'button',
        onclick: () => {
          change();
          fill(
            place,
            items.map((one) => one.node),
          ).dispatchEvent(new Event('input', { bubbles: true }));
        },
      },
      t(word),
    );
  const add = () => items.length < max && items.push(item(`${name} ${items.length + 1}`));
  return {
    node: el(
      'fieldset',
      el('legend', name),
      place,
      el(
        'div.row',
        button('add', add),
        button('remove', () => items.pop()),
      ),
    ),
    read: () => items.map((one) => one.read()),
  };
}

/** The control for a value of any type. */
export function control(schema, type, name) {
  const inner = (text) => control(schema, { unit: type.unit, published: type.published, ...type.of }, text);
  const plain = (text) => text.trim().toLowerCase();
  const accounts = [...(session.key ? [[session.key.account, t('key')]] : []), ...session.names];
  switch (type.type) {
    case 'long':
    case 'int':
    case 'amount':
      return numeric(type, name);
    case 'boolean':
      return checkbox(name);
    case 'text':
      return input(name, { maxlength: type.max }, type.published && t('published'), (text) => text);
    case 'bytes':
      return input(name, { pattern: '([0-9a-fA-F]{2})*', maxlength: 2 * type.max }, t('bytesHint'), plain);
    case 'instant':
      return input(name, { type: 'datetime-local', required: true }, null, (text) => new Date(text).toISOString());
    case 'account':
      return input(name, { required: true, pattern: ID }, t('hexHint'), plain, accounts);
    case 'hash':
      return input(
        name,
        { required: true, pattern: ID },
        t('hexHint'),
        plain,
        type.name === 'asset' ? [...session.assets] : [],
      );
    case 'key':
    case 'signature':
      return input(name, { required: true, pattern: 'ed25519:[0-9a-f:]+' }, 'ed25519:…', plain);
    case 'list':
      return list(name, type.max, inner);
    case 'optional':
      return depending(
        checkbox(t('fillIn', name)),
        (given) => (given ? inner(name) : null),
        (_, value) => value,
      );
    case 'named':
      return depending(
        choice(
          t('kind'),
          type.of.map((one) => [one, title(schema, one)]),
        ),
        (one) => control(schema, { type: one }, name),
        (_type, value) => ({ _type, ...value }),
      );
  }
  const parts = schema.types[type.type];
  if (typeof parts[0] === 'string')
    return choice(
      name,
      parts.map((one) => [one, title(schema, `${type.type}.${one}`)]),
    );
  const controls = parts.map((field) => control(schema, field, title(schema, `${type.type}.${field.name}`)));
  const nodes = controls.map((one) => one.node);
  return {
    node: name ? el('fieldset', el('legend', name), nodes) : nodes,
    read: () => Object.fromEntries(parts.map((field, i) => [field.name, controls[i].read()])),
  };
}

export const isGovernor = (id = session.key?.account) => session.status.governors.some((one) => one.account === id);

const unsettled = new Map();

/** Signs and sends a call, and tells what it did. While its outcome is unknown, the same call is sent again, not signed anew. */
export async function send(contract, name, value) {
  const key = JSON.stringify([session.key.account, contract, name, value]);
  const sending = unsettled.get(key)
    ? session.client.submit(unsettled.get(key))
    : session.client.call(contract, name, value);
  sending.then(
    () => unsettled.delete(key),
    (error) => unsettled.set(key, error.transaction),
  );
  const { id, status, receipt } = await sending;
  await Promise.allSettled([withAssets(receipt)]); // it is final, whatever happens now
  return note(
    'good',
    el('strong', t('final', blockLink(receipt.height))),
    el('p', story(status, receipt), ' ', link(`transactions/${id}`, t('details'))),
  );
}

async function propose(contract, name, value) {
  const calls = [{ contract, call: toHex(encodeCall(await session.client.schema(contract), name, value)) }];
  const validUntil = Date.parse(session.status.health.time) + 30 * 86_400_000;
  return send('governance', 'Propose', {
    proposal: { epoch: session.status.epoch, atHeight: 0, validUntil, calls, reason: '', evidence: [] },
  });
}

export function callForm(schema, { name }) {
  const { contract } = schema;
  if (JSON.stringify(schema.types[name]).includes('Attachment<')) return el('p.soft', t('needsApplication'));
  const [{ node, read }, result, readBack] = [control(schema, { type: name }), output(), el('div.lead')];
  const oninput = () => fill(readBack, form.matches(':valid') && sentence({ contract, name, value: read() }));
  const form = el(
    'form',
    { oninput, onsubmit: () => false },
    node,
    readBack,
    !session.key
      ? note('warn', t('needKey', link('key', t('key'))))
      : [
          el(
            'div.row',
            action('send', result, async () => send(contract, name, read())),
            isGovernor() && action('propose', result, async () => propose(contract, name, read()), false),
          ),
          isGovernor() && el('small', t('replaces')),
        ],
  );
  return [form, result];
}

export function queryForm(schema, { name, answer }) {
  const [{ node, read }, result] = [control(schema, { type: name }), output()];
  return [
    el(
      'form',
      node,
      action('ask', result, async () => {
        const value = await session.client.query(schema.contract, name, read());
        return note(
          'good',
          facts([
            t('answer'),
            value == null ? t(answer.type === 'nothing' ? 'yes' : 'none') : show(schema, answer, value, true),
          ]),
        );
      }),
    ),
    result,
  ];
}
