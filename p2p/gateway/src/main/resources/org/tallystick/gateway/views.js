// The screens. Each gives its title, then its content.
import { Key, LedgerError, decodeCall, fromHex } from './tallystick.js';
import { data, me } from './data.js';
import { quotaCard } from './quotas.js';
import { trust } from './trust.js';
import { language } from './words.js';
import { callForm, choice, control, depending, isGovernor, queryForm, send } from './forms.js';
import {
  account,
  action,
  badge,
  blockLink,
  card,
  commas,
  download,
  duration,
  el,
  facts,
  fields,
  hasWord,
  lines,
  link,
  live,
  note,
  number,
  output,
  quotedNames,
  recoverySentence,
  refresh,
  sentence,
  session,
  short,
  show,
  story,
  t,
  table,
  time,
  title,
  withAssets,
} from './parts.js';

const get = async (path, parameters) => withAssets(await session.client.get(`/v1/${path}`, parameters));
const rows = (contract, name, options) => get(`contracts/${contract}/rows/${name}`, options);
const schemaOf = (name) => session.client.contracts.get(name);
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const presence = (validator) => (validator.online ? badge('good', 'online') : badge('bad', 'away'));
const happenings = (transactions) =>
  lines(
    transactions.map(({ id, status, receipt }) => [
      story(status, receipt),
      el('small', time(receipt.time), ' · ', link(`transactions/${id}`, t('details'))),
    ]),
    'nothingYet',
  );

function health() {
  const {
    health: { ready, state, detail },
    warnings,
    head,
  } = session.status;
  const [tone, verdict] = !ready ? ['bad', 'waits'] : warnings.length ? ['warn', 'attention'] : ['good', 'works'];
  return note(
    tone,
    el('h2', t(verdict)),
    !ready && el('p', t(hasWord(state) ? state : 'tellOperator')),
    el('p', t('lastBlock', blockLink(head.height), time(head.timestamp))),
    (ready ? warnings : [detail]).map((text) => el('p', el('small', t('technical')), el('span', { lang: 'en' }, text))),
  );
}

function quorum({ validators, quorum: needed }) {
  return el('p.soft', t('quorum', validators.filter((one) => one.online).length, validators.length, needed));
}

async function overview() {
  const members = async () => [
    lines(session.status.validators.map((one) => el('div.between', el('bdi', one.name), presence(one)))),
    quorum(session.status),
    session.status.governors.length > 0 && [
      el('h3', t('governors')),
      commas(session.status.governors.map((one) => account(one.account))),
    ],
  ];
  return [
    t('overview'),
    await live(async () => health()),
    el(
      'div.columns',
      card(t('who'), await live(members)),
      card(t('recent'), await live(async () => happenings((await get('transactions', { limit: 8 })).transactions))),
    ),
  ];
}

/** What a proof shows, from the proof alone. The proof of a call without effect does not look like a success. */
function proven(proof, ...claim) {
  const failed = proof.status !== undefined && proof.status !== 'SUCCEEDED';
  return note(
    failed ? 'warn' : 'good',
    el('strong', t(failed ? 'checkedFailure' : 'checked')),
    el(
      'p',
      t(
        'provesBlock',
        number(proof.height),
        time(proof.time),
        quotedNames(proof.signers),
        proof.signers.length,
        proof.validators,
      ),
    ),
    proof.recoveries.map(recoverySentence),
    claim,
    el(
      'p',
      el(
        'small',
        t('anchor'),
        ' ',
        t(session.client.trust.checkpoint ? 'restsOnCheckpoint' : 'restsOnGenesis'),
        ' ',
        link('trust', t('trust')),
      ),
    ),
    el('button', { onclick: () => download(`block-${proof.height}.proof`, proof.file) }, t('download')),
  );
}

/** The button that checks a proof, and that the fields of `shown` are as the proof has them. */
function proofCard(shown, prove, claim = () => null) {
  const result = output();
  return card(
    t('proof'),
    el('p', t('checkHint')),
    action('check', result, async () => {
      const proof = await prove();
      const other = Object.keys(shown).find((field) => !same(shown[field], proof[field]));
      if (other) throw new LedgerError('BAD_PROOF', `the proof differs from this page in: ${other}`);
      return proven(proof, claim(proof));
    }),
    result,
  );
}

async function blocks({ before, index = 0 }, name) {
  if (!name) {
    return [
      t('blocks'),
      card(
        null,
        await live(async () => {
          const all = (await get('blocks', { before, limit: 15 })).blocks;
          return [
            table(
              t('blocks'),
              ['block', 'time', 'transactions', 'madeBy'].map((word) => t(word)),
              all.map((one) => [
                blockLink(one.height),
                time(one.time),
                number(one.transactionCount),
                one.proposer || '–',
              ]),
            ),
            all.at(-1)?.height > 0 && el('p', link(`blocks?before=${all.at(-1).height}`, t('older'))),
          ];
        }),
      ),
    ];
  }
  const { block, transactions } = await get(`blocks/${name}`, { index });
  const next = +index + transactions.length;
  return [
    t('blockN', number(block.height)),
    card(
      null,
      facts(
        [t('time'), time(block.time)],
        [t('madeBy'), block.proposer || null],
        [t('id'), el('code', block.hash)],
        [t('previous'), block.height > 0 ? blockLink(block.height - 1) : null],
      ),
    ),
    proofCard({ hash: block.hash, time: block.time }, () => session.client.proveBlock(block.height)),
    card(
      `${t('transactions')} (${number(block.transactionCount)})`,
      transactions.length > 0 && happenings(transactions),
      next < block.transactionCount && el('p', link(`blocks/${name}?index=${next}`, t('next'))),
    ),
  ];
}

async function transactions(_, id) {
  const { status, detail, receipt } = await get(`transactions/${id}`);
  if (!receipt)
    return [
      t('transaction'),
      card(null, facts([t('outcome'), badge('warn', status)], [t('details'), detail], [t('id'), el('code', id)])),
    ];
  const { sender, call, events, revert, height, result } = receipt;
  const answer = schemaOf(call.contract)?.calls.find((one) => one.name === call.name)?.answer ?? { type: 'bytes' };
  return [
    t('transaction'),
    card(
      null,
      el('div.lead', story(status, receipt)),
      facts(
        [t('outcome'), badge(status === 'SUCCEEDED' ? 'good' : 'bad', status)],
        [t('time'), time(receipt.time)],
        [t('sender'), account(sender, true)],
        [t('contract'), link(`contracts/${call.contract}`, call.contract)],
        [t('answer'), result == null ? null : show(schemaOf(call.contract), answer, result, true)],
        [t('block'), blockLink(height)],
        [t('id'), el('code', id)],
      ),
    ),
    proofCard(
      { status, sender, call, events, revert, height, time: receipt.time },
      () => session.client.proveTransaction(id),
      (proof) => el('div', t('provesCall', story(proof.status, proof))),
    ),
    card(
      t('details'),
      [call, ...events].map((one, i) =>
        el('details', el('summary', t(i ? 'event' : 'call', title(null, one.name))), fields(one)),
      ),
    ),
  ];
}

/** The fields of a table or event, as the projection flattens them. */
function columns(schema, type, path, name) {
  const parts = schema.types[type.type];
  const all =
    type.type === 'nothing'
      ? []
      : type.type === 'optional'
        ? columns(schema, { unit: type.unit, ...type.of }, path, name)
        : type.type === 'named'
          ? type.of.flatMap((one) => columns(schema, { type: one }, path, name))
          : !parts || typeof parts[0] === 'string'
            ? [{ path, type, name }]
            : parts.flatMap((field) =>
                columns(schema, field, `${path}.${field.name}`, title(schema, `${type.type}.${field.name}`)),
              );
  return [...new Map(all.map((one) => [one.path, one])).values()];
}

function columnsOf(schema, name) {
  const stored = schema.tables.find((one) => one.name === name);
  return stored
    ? [...columns(schema, stored.key, 'key', t('id')), ...columns(schema, stored.value, 'value', t('value'))]
    : [{ path: 'time', type: { type: 'instant' }, name: t('time') }, ...columns(schema, { type: name }, 'value')];
}

async function accounts(_, id) {
  const { keys, organisation } = await get(`accounts/${id}`);
  const held = (contract, name, line) =>
    schemaOf(contract) &&
    live(async () => lines((await rows(contract, name, { where: `key.account:eq:${id}` })).rows.map(line)));
  const amount = (value) => show(null, { type: 'amount' }, value);
  const roles = await held('access', 'holders', ({ key, value }) =>
    t(
      'role',
      el('strong', key.role),
      key.scope || t('everywhere'),
      amount(value.upTo),
      show(null, { type: 'instant' }, value.until),
    ),
  );
  const balances = await held('token', 'balances', ({ key, value }) => [
    amount(value),
    ' ',
    show(null, { type: 'hash' }, key.asset),
  ]);
  const places = [...session.client.contracts.values()].map((schema) => [
    schema.contract,
    schema.events.flatMap((name) =>
      columnsOf(schema, name)
        .filter((one) => one.type.type === 'account')
        .map((one) =>
          link(
            `contracts/${schema.contract}/${name}?where=${one.path}:eq:${id}`,
            `${title(schema, name)} (${one.name.toLowerCase()})`,
          ),
        ),
    ),
  ]);
  return [
    session.names.get(id) ?? t('account'),
    card(
      null,
      facts(
        [t('id'), el('code', id)],
        [t('organisation'), organisation || null],
        [t('governor'), isGovernor(id) ? t('yes') : null],
        [t('keys'), keys ? lines(keys.keys.map((one) => el('code', one))) : t('firstKey')],
        [t('needed'), keys?.threshold],
      ),
    ),
    roles && card(t('roles'), roles),
    balances && card(t('balances'), balances),
    card(
      t('findIn'),
      facts(...places.filter(([, links]) => links.length).map(([name, links]) => [name, commas(links)])),
    ),
  ];
}

async function list(schema, name, { where, order, after }) {
  const [all, result, isLog] = [columnsOf(schema, name), output(), schema.events.includes(name)];
  const here = (changes) =>
    `contracts/${schema.contract}/${name}?${new URLSearchParams(Object.entries({ where, order, ...changes }).filter((pair) => pair[1]))}`;
  const [, path, comparing, wanted] = /^(.*?):(eq|ge|le):(.*)$/s.exec(where ?? '') ?? [];
  const [simple, column] = [all.filter((one) => one.type.type !== 'list'), (at) => all.find((one) => one.path === at)];
  const comparison = choice(
    t('comparison'),
    ['eq', 'ge', 'le'].map((word) => [word, t(word)]),
    comparing,
  );
  const filter =
    simple.length > 0 &&
    depending(
      choice(
        t('field'),
        simple.map((one) => [one.path, one.name]),
        path,
      ),
      (at) => control(schema, { ...column(at).type, published: false }, t('value')),
      (at, value) => `${at}:${comparison.read()}:${value}`,
    );
  const check = (row) =>
    action(
      'checkRow',
      result,
      async () => {
        const [proof, { key, value }] = [
          await session.client.proveRow(schema.contract, name, row.key),
          schema.tables.find((one) => one.name === name),
        ];
        return proven(
          proof,
          el('p', t('provesRow')),
          facts([t('id'), show(schema, key, row.key)], [t('value'), show(schema, value, proof.value)]),
        );
      },
      false,
    );
  const head = (one) =>
    link(
      here({ order: order === one.path ? `-${one.path}` : one.path }),
      one.name,
      order === one.path && ' ↑',
      order === `-${one.path}` && ' ↓',
    );
  return [
    title(schema, name),
    el('p', `${t('contract')}: `, link(`contracts/${schema.contract}`, schema.contract)),
    card(
      null,
      filter &&
        el(
          'form.row.filter',
          filter.node[0],
          comparison.node,
          filter.node[1],
          action(
            'filter',
            result,
            async () => {
              location.hash = `#/${here({ where: filter.read() })}`;
            },
            false,
          ),
        ),
      column(path) &&
        el(
          'p',
          `${column(path).name} ${t(comparing)} `,
          show(schema, column(path).type, wanted === 'false' ? false : wanted),
          '. ',
          link(here({ where: '' }), t('showAll')),
        ),
      result,
      await live(async () => {
        const page = await rows(schema.contract, name, {
          where,
          order: order ?? (isLog ? '-' : null),
          after,
          limit: 20,
        });
        return [
          page.rows.length
            ? table(
                name,
                [...all.map(head), t(isLog ? 'transaction' : 'proof')],
                page.rows.map((row) => [
                  ...all.map((one) =>
                    show(
                      schema,
                      one.type,
                      one.path.split('.').reduce((value, step) => value?.[step], row),
                    ),
                  ),
                  isLog ? link(`transactions/${row.transaction}`, t('details')) : check(row),
                ]),
              )
            : el('p', t('noRows')),
          el('p.soft', t('asOf', number(page.height)), ' ', page.next && link(here({ after: page.next }), t('next'))),
        ];
      }),
    ),
  ];
}

/** Version and stops of a contract. */
async function standing({ contract, version }) {
  const { client, status } = session;
  const wanted = schemaOf('access') ? await client.query('access', 'StopRequestsFor', { contract }) : [];
  const stops = (
    await Promise.all(
      [...new Set(wanted.map((one) => one.halt.call))].map((call) =>
        client.query('access', 'RequireRunning', { contract, call, at: status.health.time }).catch((error) => {
          if (!error.revert) throw error;
          return el(
            'p',
            t(
              'stoppedUntil',
              title(null, call) || t('allCalls'),
              time(error.revert.value.until),
              el('bdi', error.revert.value.reason),
            ),
          );
        }),
      ),
    )
  ).filter(Boolean);
  const coming = session.versions?.coming.find((one) => one.name === contract);
  return [
    el('p', t(hasWord(`about ${contract}`) ? `about ${contract}` : 'own')),
    el(
      'div.row',
      el('span.soft', t('version', version)),
      stops.length ? badge('bad', 'stopped') : badge('good', 'running'),
    ),
    stops,
    coming && el('p', t('coming', coming.version, number(coming.height))),
  ];
}

async function contracts(query, name, part) {
  if (!name) {
    const all = [...session.client.contracts.values()].sort(
      (one, other) => hasWord(`about ${one.contract}`) - hasWord(`about ${other.contract}`),
    );
    return [
      t('contracts'),
      el(
        'div.tiles',
        await Promise.all(
          all.map(async (one) =>
            card(link(`contracts/${one.contract}`, one.contract), await live(() => standing(schemaOf(one.contract)))),
          ),
        ),
      ),
    ];
  }
  const schema = await session.client.schema(name);
  if (part) return list(schemaOf(name), part, query);
  const links = (names) => lines(names.map((one) => link(`contracts/${name}/${one}`, title(schema, one))));
  const forms = (word, form) =>
    schema[word].length > 0 &&
    card(
      t(word),
      schema[word].map((one) => el('details', el('summary', title(schema, one.name)), form(schema, one))),
    );
  return [
    `${t('contract')} ${name}`,
    card(null, await live(() => standing(schemaOf(name)))),
    el(
      'div.columns',
      el(
        'div',
        card(t('tables'), links(schema.tables.map((one) => one.name))),
        card(t('events'), links(schema.events)),
      ),
      el('div', forms('calls', callForm), forms('queries', queryForm)),
    ),
  ];
}

async function proposal(
  { id, proposal: { calls, reason, validUntil, atHeight }, approvals, objections, runsFrom },
  threshold,
  result,
) {
  const preview = () => get(`proposals/${id}/preview`, { language });
  const seen = await preview();
  const decoded = await Promise.all(
    calls.map(({ contract, call }) =>
      session.client
        .schema(contract)
        .then((schema) => decodeCall(schema, fromHex(call)))
        .catch(() => ({ contract, name: '', encoded: call })),
    ),
  );
  const vote = (word, name) =>
    action(
      word,
      result,
      async () => {
        result.focus();
        try {
          if (name === 'Approve') {
            // the id of a proposal is that of the transaction which made it
            const [made, now] = await Promise.all([session.client.proveTransaction(id), preview()]);
            if (!same(made.call.value?.proposal?.calls, calls))
              throw new LedgerError('BAD_PROOF', 'the proposal has other calls');
            const present = ({ obstacle, changes }) => [obstacle, changes.map((one) => [one.path, one.before])];
            if (!same(present(now), present(seen))) throw new LedgerError('CHANGED');
          }
          return await send('governance', name, { proposer: approvals[0], proposal: id });
        } finally {
          await refresh();
        }
      },
      !['Retract', 'Oppose'].includes(name),
    );
  const isDelayed = Date.parse(runsFrom) > Date.parse(session.status.health.time);
  const raw = (text) =>
    text == null
      ? '–'
      : el(
          'code',
          text
            .replace(/\b([0-9a-f]{8})[0-9a-f]{56}\b/g, '$1…')
            .replaceAll('9223372036854775807', t('unlimited'))
            .replaceAll('Optional.empty', '–')
            .replace(/\b[A-Z]\w*\[/g, '['),
        );
  return card(
    t('proposalBy', account(approvals[0])),
    decoded.map((call) => el('div.lead', sentence(call, { whole: true }))),
    reason && el('p', el('q', el('bdi', reason))),
    atHeight > 0 && el('p', t('fromBlock', number(atHeight))),
    seen.obstacle && note('bad', t('obstacle', seen.obstacle)),
    seen.warnings.map((text) => note('warn', el('span', { lang: 'en' }, text))),
    el('details', el('summary', t('details')), lines(decoded.map(fields))),
    seen.changes.length > 0 &&
      el(
        'details',
        el('summary', t('changes')),
        lines(
          seen.changes.map((one) => [
            raw(one.path),
            facts([t('before'), raw(one.before)], [t('after'), raw(one.after)]),
          ]),
        ),
      ),
    el(
      'p',
      t('approvals', commas(approvals.map((one) => account(one))), approvals.length, threshold, time(validUntil)),
    ),
    objections.length > 0 && el('p', t('opposedBy', commas(objections.map((one) => account(one))))),
    isDelayed && note('warn', t('delayedUntil', time(runsFrom))),
    isGovernor() &&
      el(
        'div.row',
        { 'data-proposal': id },
        approvals.includes(session.key.account) ? vote('retract', 'Retract') : vote('approve', 'Approve'),
        session.key.account !== approvals[0] && !objections.includes(session.key.account) && vote('oppose', 'Oppose'),
        runsFrom && !isDelayed && vote('execute', 'Execute'),
      ),
  );
}

async function governance() {
  const result = output();
  return [
    t('governance'),
    result,
    !schemaOf('governance')
      ? card(null, t('ungoverned'))
      : await live(async () => {
          const {
            governance: { governors, threshold, delayMs },
            open,
          } = await session.client.query('governance', 'Status');
          return el(
            'div.columns',
            card(
              t('governors'),
              lines(governors.map((one) => account(one.account))),
              el('p.soft', t('threshold', threshold)),
              delayMs > 0 && el('p.soft', t('decisionsWait', duration(delayMs))),
            ),
            el(
              'div',
              open.length
                ? await Promise.all(open.map((one) => proposal(one, threshold, result)))
                : card(t('noProposals'), el('p', t('howToPropose', link('contracts', t('contracts'))))),
            ),
          );
        }),
  ];
}

async function nodes() {
  return [
    t('nodes'),
    await live(async () => {
      const { validators, peers, node, pending, storeBytes, projectionLag } = session.status;
      return [
        health(),
        card(
          t('validators'),
          quorum(session.status),
          table(
            t('validators'),
            ['name', 'state', 'proposed', 'signed'].map((word) => t(word)),
            validators.map((one) => [el('bdi', one.name), presence(one), number(one.proposed), number(one.signed)]),
          ),
          el('small', t('sinceStart')),
        ),
        quotaCard(session.status.quotas),
        card(
          t('thisNode'),
          facts(
            [t('id'), el('code', node)],
            [t('waiting'), number(pending)],
            [t('disk'), `${number(Math.ceil(storeBytes / 1e6))} MB`],
            [t('behind'), projectionLag && number(projectionLag)],
            [
              t('peers'),
              peers.length
                ? peers.map((one) => el('div', one.name ?? short(one.node), ' ', el('code.soft', one.address)))
                : t('none'),
            ],
          ),
        ),
      ];
    }),
  ];
}

async function key() {
  const own = session.key;
  const result = output();
  const changed = () => {
    dispatchEvent(new Event('keychange'));
  };
  if (own) {
    return [
      t('key'),
      card(
        null,
        el('p', t('keyHint')),
        facts(
          [t('name'), session.names.get(own.account)],
          [t('account'), link(`accounts/${own.account}`, el('code', own.account))],
          [t('publicKey'), el('code', own.publicKey)],
        ),
        el(
          'p',
          action('forget', result, async () => confirm(t('sure')) && Key.forget().then(changed), false),
        ),
        result,
      ),
    ];
  }
  const [file, other] = [el('input', { type: 'file', required: true }), el('input', { pattern: '[0-9a-f]{64}' })];
  const keep = async (pem, id) =>
    Object.assign(await Key.fromPem(pem), id && { account: id })
      .save()
      .then(changed);
  return [
    t('key'),
    el('p', t('keyHint')),
    result,
    el(
      'div.columns',
      card(
        t('newKey'),
        el('p', t('copyHint')),
        action('makeKey', result, async () => {
          const pem = await (await Key.generate({ exportable: true })).toPem();
          download('tallystick-key.pem', pem);
          await keep(pem);
        }),
      ),
      card(
        t('haveKey'),
        el(
          'form',
          el('label', t('keyFile'), file),
          el('label', t('account'), el('small', t('otherAccount')), other),
          action('useKey', result, async () => keep(await file.files[0].text(), other.value), false),
        ),
      ),
    ),
  ];
}

async function search({ q = '' }) {
  const text = q.trim().toLowerCase();
  const has = (path) =>
    get(path).then(
      () => path,
      (error) => {
        if (error.status !== 404) throw error;
      },
    );
  const isId = /^[0-9a-f]{64}$/.test(text);
  const named = [...session.names].find(([id, name]) => id === text || name.toLowerCase() === text)?.[0];
  const { node, peers, validators } = session.status;
  if (isId) await withAssets({ asset: text });
  const path = named
    ? `accounts/${named}`
    : schemaOf(text)
      ? `contracts/${text}`
      : [node, ...peers.map((one) => one.node), ...validators.map((one) => one.name.toLowerCase())].includes(text)
        ? 'nodes'
        : session.assets.has(text)
          ? `contracts/token/assets?where=key:eq:${text}`
          : isId
            ? ((await has(`transactions/${text}`)) ?? (await has(`blocks/${text}`)))
            : /^\d[\d.,]{0,17}$/.test(text) && (await has(`blocks/${text.replace(/\D/g, '')}`));
  if (path) location.replace(`#/${path}`);
  return [t('search'), !path && card(null, isId ? t('asAccount', account(text)) : t('noMatch', el('bdi', q)))];
}

export const VIEWS = new Map(
  Object.entries({
    overview,
    blocks,
    transactions,
    accounts,
    contracts,
    governance,
    nodes,
    data,
    me,
    key,
    search,
    trust,
  }),
);
