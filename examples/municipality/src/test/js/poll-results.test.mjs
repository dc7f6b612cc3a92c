import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import {
  budgetOf,
  chartRows,
} from '../../main/resources/org/tallystick/examples/municipality/pages/results/chart-rows.js';
import { standingOf } from '../../main/resources/org/tallystick/examples/municipality/pages/results/standing.js';
import { t } from '../../main/resources/org/tallystick/examples/municipality/pages/results/texts.js';

const PLANS = { question: 'Which?', answers: ['pool', 'trees', 'bench', 'swing'], min: 1, max: 2 };

test('the most votes come first, and the blank ones last however many they are', () => {
  const rows = chartRows({ ...PLANS, blank: true }, [9, 1, 3, 3, 2]);
  const shown = rows.map(({ option, votes }) => `${option ?? 'blank'} ${votes}`);
  assert.deepEqual(shown, ['trees 3', 'bench 3', 'swing 2', 'pool 1', 'blank 9']);
});

test('each winner shows what is left of the budget, in the order in which the contract took them', () => {
  const terms = {
    questions: [{}, { budget: '1000' }],
    options: [{ question: 0, cost: '0' }, ...['900', '400', '300', '100'].map((cost) => ({ question: 1, cost }))],
  };
  const poll = { terms, head: { result: { questions: [{ winners: [] }, { winners: [2, 1, 3] }] } } };
  assert.equal(budgetOf(poll, 0), undefined);
  const shown = chartRows(PLANS, [4, 5, 5, 1], budgetOf(poll, 1)).map(({ option, left }) => [option, left]);
  assert.deepEqual(shown, [
    ['bench', 700],
    ['trees', 300],
    ['pool', undefined],
    ['swing', 200],
  ]);
});

test('a poll whose election is fixed is open only from its first moment', async () => {
  /** @type {(phase: string, hasBegun?: boolean) => Promise<string>} */
  const standing = (phase, hasBegun = true) =>
    standingOf(/** @type {any} */ ({ takesBallots: async () => hasBegun }), /** @type {any} */ ({ head: { phase } }));
  assert.deepEqual([await standing('OPEN', false), await standing('OPEN')], ['SOON', 'OPEN']);
  assert.deepEqual(
    [await standing('KEYED'), await standing('CLOSED'), await standing('VOID')],
    ['PREPARING', 'COUNTING', 'VOID'],
  );
});

test('a poll that opens before the year 1 does not keep the list of all polls from being shown', () => {
  const period = t('list.period', { opens: '-9223372036854775808', closes: '2027-03-05T12:00:00.000Z' });
  assert.equal(period, 'From -9223372036854775808 ms to 5 March 2027');
});
