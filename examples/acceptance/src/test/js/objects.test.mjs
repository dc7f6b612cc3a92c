// What frameworks, stores, workers and bundlers do to the module and its objects. NginxIT runs this.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import test from 'node:test';
import { runInNewContext } from 'node:vm';
import { grant, setting } from './support.mjs';
import { Key, connect, signStatement } from './tallystick.js';
import { reactive, readonly, ref } from './vue.mjs';

const SHIPPED = setting('SHIPPED');
const ORDER = 200;

/**
 * @param {unknown} value
 * @returns {value is object}
 */
function isObject(value) {
  return typeof value === 'object' && value !== null;
}

/**
 * Wraps every object that can be reached, whatever its class.
 * @template {object} T
 * @param {T} target
 * @returns {T}
 */
function deepProxy(target) {
  return new Proxy(target, {
    get(...access) {
      const member = Reflect.get(...access);
      return isObject(member) ? deepProxy(member) : member;
    },
  });
}

/**
 * @template {object} T
 * @param {T} value
 * @returns {T}
 */
function deepFreeze(value) {
  Object.values(value).filter(isObject).forEach(deepFreeze);
  return Object.freeze(value);
}

for (const [name, wrap] of Object.entries({ reactive, readonly, deepProxy, deepFreeze })) {
  test(`key, client and values work after ${name}`, async () => {
    const key = wrap(await Key.generate({ exportable: true }));
    const client = wrap(await connect(SHIPPED, wrap({ keys: [key] })));
    await client.refresh();
    const { id, receipt } = await client.call('grants', 'Give', wrap(grant(ORDER, key.account, name)));
    const { call, checkpoint } = await client.proveTransaction(id);
    assert.equal(call.value.note, name);
    await wrap(await connect(SHIPPED, { key, checkpoint })).proveTransaction(id);
    for await (const { data } of client.stream('blocks', wrap({ from: receipt.height }))) {
      assert.equal(data.height, receipt.height);
      break;
    }
    assert.equal((await Key.fromPem(await key.toPem())).account, key.account);
  });
}

test('a cloned key signs, methods work on their own, and JSON holds no secret', async () => {
  const key = await Key.generate();
  const { call } = await connect(SHIPPED, { key: structuredClone(key) });
  assert.equal((await call('grants', 'Give', grant(ORDER, key.account))).status, 'SUCCEEDED');
  assert.equal(await Key.from(structuredClone(key)).sign(Uint8Array.of(1)), await key.sign(Uint8Array.of(1)));
  assert.throws(() => Key.from(JSON.parse(JSON.stringify(key))), { reason: 'BAD_KEY' });
  const error = await call('grants', 'Withdraw', { order: -1 }).catch((thrown) => thrown);
  assert.equal(structuredClone(error.toJSON()).reason, 'NoGrant');
  assert.match(JSON.stringify(error), /There is no grant/);
});

test('what is signed and asked is the form as it was, though the page resets it at once', async () => {
  const key = await Key.generate();
  const client = await connect(SHIPPED, { key });
  const form = reactive(grant(ORDER, key.account, 'as typed'));
  const sending = client.call('grants', 'Give', form);
  form.note = '';
  form.ages.pop();
  const { receipt } = await sending;
  assert.deepEqual(receipt.call.value, { ...grant(ORDER, key.account, 'as typed'), order: String(ORDER), amount: '5' });

  const question = reactive({ order: ORDER });
  const asking = client.query('grants', 'Find', question);
  question.order = -1;
  assert.equal((await asking).note, 'as typed');

  const fields = reactive({ number: 1, validUntil: runInNewContext('new Date(4e12)') });
  const consent = await signStatement(client.chainId, await client.schema('grants'), 'Consent', fields, [key]);
  fields.number = 2;
  assert.equal((await client.call('grants', 'Agree', { consent: structuredClone(consent) })).receipt.result, '1');
});

test('a value that a copy would lose is rejected, and never taken for an absent one', async () => {
  const key = await Key.generate();
  const client = await connect(SHIPPED, { key });
  const schema = { contract: 'c', types: { Cap: [{ name: 'limit', type: 'optional', of: { type: 'int' } }] } };
  class Form {
    get limit() {
      return 5;
    }
  }
  /** @type {{limit?: object}} */
  const cycle = {};
  cycle.limit = cycle;
  const forms = [
    new Form(),
    new FormData(),
    new Map([['limit', 5]]),
    Promise.resolve({ limit: 5 }),
    cycle,
    Object.create({ limit: 5 }),
    { limit: () => 5 },
    { limit: ref(5) },
    { limit: NaN },
    { limit: new Date(NaN) },
  ];
  for (const form of forms) {
    const rejection = { reason: 'MALFORMED', message: /^Cap.*: expected/ };
    await assert.rejects(signStatement(client.chainId, schema, 'Cap', form, [key]), rejection);
    await assert.rejects(client.call('grants', 'Cap', form), rejection);
    await assert.rejects(client.query('grants', 'Cap', form), rejection);
  }
});

test('the module works minified for older browsers, and loads on a server without any web API', async () => {
  /** @param {string[]} options */
  const bundle = (...options) => execFileSync('esbuild', ['--bundle', '--minify', 'tallystick.js', ...options]);
  bundle('--format=cjs', '--target=es2020', '--outfile=bundle.cjs');
  const bundled = createRequire(import.meta.url)('./bundle.cjs');
  const key = await bundled.Key.generate();
  const client = reactive(await bundled.connect(SHIPPED, { key }));
  assert.equal((await client.call('grants', 'Give', grant(ORDER, key.account))).status, 'SUCCEEDED');

  const bare = runInNewContext(`${bundle('--global-name=tallystick')}; tallystick`);
  await assert.rejects(bare.connect(SHIPPED), { reason: 'UNSUPPORTED' });
  await assert.rejects(Key.load(), { reason: 'UNSUPPORTED' });
});
