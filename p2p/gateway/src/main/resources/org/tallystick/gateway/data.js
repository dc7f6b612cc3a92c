// Personal data beside the ledger: a person's own, the retention classes, and erasure orders.
import {
  account,
  action,
  badge,
  card,
  commas,
  download,
  el,
  facts,
  lines,
  link,
  live,
  note,
  number,
  output,
  problem,
  refresh,
  session,
  short,
  t,
  time,
  title,
} from './parts.js';
import { send } from './forms.js';

const ask = (name, fields) => session.client.query('attachments', name, fields);
const holders = (all) => commas([...new Set(all.map((one) => one.organisation))].map((name) => el('bdi', name)));
const receipt = (order, result) =>
  action(
    'receipt',
    result,
    async () => {
      download(`erasure-${order}.proof`, await session.client.bytes(`/v1/proofs/erasures/${order}`));
      return el('p', t('receiptHint'));
    },
    false,
  );

async function content(commitment) {
  const path = `/v1/attachments/${commitment}`;
  const [{ fields, blobs }, result] = [await session.client.get(path), output()];
  const plain = (value) =>
    value == null
      ? '–'
      : typeof value === 'boolean'
        ? t(value ? 'yes' : 'no')
        : Array.isArray(value)
          ? lines(value.map(plain))
          : typeof value === 'object'
            ? facts(...Object.entries(value).map(([name, inner]) => [title(null, name), plain(inner)]))
            : el('bdi', String(value));
  const file = (name) =>
    action(
      'file',
      result,
      async () => {
        const pieces = [];
        do pieces.push(await session.client.bytes(`${path}/${encodeURIComponent(name)}?piece=${pieces.length}`));
        while (pieces.at(-1).length === 1 << 20);
        download(
          name + ({ '37,80': '.pdf', '137,80': '.png', '255,216': '.jpg' }[pieces[0].slice(0, 2)] ?? '.bin'),
          new Blob(pieces),
        );
      },
      false,
    );
  return note(
    'good',
    facts(
      ...fields.map((one) => [title(null, one.name), plain(JSON.parse(one.json))]),
      ...blobs.map((name) => [title(null, name), file(name)]),
    ),
    result,
  );
}

function holding({
  entry: { commitment, terms, since, until, holds, replacedBy, erasure, pendingOrders },
  holders: all,
  readings,
  unanswered,
}) {
  const result = output();
  const state = erasure
    ? badge('warn', 'ordered')
    : pendingOrders.length
      ? badge('warn', 'willBeErased')
      : holds.length
        ? badge('warn', 'frozen')
        : replacedBy && badge('warn', 'replaced');
  return card(
    [title(null, terms.kind), ' ', state],
    facts(
      [t('responsible'), el('bdi', terms.dataClass.organisation)],
      [t('heldBy'), holders(all)],
      [t('since'), time(since)],
      [t('keptUntil'), erasure ? null : holds.length ? t('caseEnds') : time(until)],
      [t('id'), short(commitment)],
    ),
    el('h3', t('whoRead')),
    lines(
      readings.map((one) => [
        one.reader === terms.subject ? t('yourself') : t('readFor', account(one.reader), el('bdi', one.purpose)),
        el('small', time(one.at)),
      ]),
      'nobody',
    ),
    unanswered.length > 0 && note('warn', t('unanswered', holders(unanswered))),
    el('p', erasure ? receipt(erasure, result) : action('showContent', result, () => content(commitment))),
    result,
  );
}

export async function me({ after } = {}) {
  const { holdings } = await session.client.get('/v1/me', { after });
  return [
    t('me'),
    el('p', t('meHint')),
    holdings.length
      ? el(
          'div.halves',
          holdings.toSorted((one, other) => other.entry.since.localeCompare(one.entry.since)).map(holding),
        )
      : card(null, t('nothingHeld')),
    holdings.length === 100 && link(`me?after=${holdings.at(-1).entry.commitment}`, t('next')),
  ];
}

async function retentionClass({ key }) {
  const rules = await ask('RulesOf', { dataClass: key });
  const entries = `contracts/attachments/entries?where=value.terms.dataClass.name:eq:${encodeURIComponent(key.name)}`;
  const grant = ({ role, purpose, until }) => el('div', t('grant', el('bdi', role), el('bdi', purpose), time(until)));
  return [
    el('strong', link(entries, key.name)),
    facts(
      [t('responsible'), el('bdi', key.organisation)],
      [t('heldBy'), rules.holders.length ? holders(rules.holders) : t('none')],
      [t('notConsented'), rules.invited.length ? holders(rules.invited) : null],
      [t('term'), t('days', number(rules.days))],
      [t('callOffPeriod'), rules.callOffHours > 0 ? t('hours', number(rules.callOffHours)) : t('none')],
      [t('readers'), rules.grants.length ? rules.grants.map(grant) : t('none')],
    ),
  ];
}

async function classes() {
  const { rows } = await session.client.list('attachments', 'classes');
  return lines(await Promise.all(rows.map(retentionClass)));
}

function holderWord({ holder, word, loss }) {
  const state = loss ? badge('warn', 'erasedButLost') : word ? badge('good', 'erased') : badge('bad', 'noWord');
  return el('p.between', el('bdi', holder.organisation), state);
}

function callOffButton(order, result) {
  return action('callOff', result, async () => {
    try {
      return await send('attachments', 'CallOff', { order: order.number });
    } finally {
      result.focus(); // a region that has the focus is not refreshed
      await refresh();
    }
  });
}

function erasureOrder({ order, words }, result) {
  const cause = title(session.client.contracts.get('attachments'), `ErasureCause.${order.cause}`);
  const given = el('small', t('orderedBy', time(order.at), cause, order.commitments.length));
  if (order.status === 'CALLED_OFF') {
    return [el('strong', t('orderCalledOff', order.number)), given];
  }
  if (order.status === 'PENDING') {
    const button = session.key && order.cause !== 'MAJORITY' && callOffButton(order, result);
    return [
      el('strong', t('orderPending', order.number)),
      given,
      el('p', t('callOffUntil', time(order.dueAt))),
      button,
    ];
  }
  const done = words.filter(({ word, loss }) => word && !loss).length;
  const heading = el('strong', t('order', order.number, done, words.length));
  return [heading, given, words.map(holderWord), receipt(order.number, result)];
}

async function orders(before, result) {
  const last = before ? before - 1 : +(await ask('DutiesOf', { node: session.together })).totals.orders;
  const all = await Promise.all(
    Array.from({ length: Math.min(last, 5) }, (_, i) => ask('ReceiptOf', { order: last - i })),
  );
  return [
    lines(
      all.filter(Boolean).map((found) => erasureOrder(found, result)),
      'nothingYet',
    ),
    last > 5 && link(`data?before=${last - 4}`, t('next')),
  ];
}

export async function data({ before }) {
  if (!session.client.contracts.has('attachments')) return [t('data'), problem({ reason: 'NOT_FOUND' })];
  const result = output();
  return [
    t('data'),
    el('p', t('dataHint', link('me', t('me')))),
    el(
      'div.halves',
      card(t('classes'), await live(classes)),
      card(t('orders'), await live(() => orders(before, result)), result),
    ),
  ];
}
