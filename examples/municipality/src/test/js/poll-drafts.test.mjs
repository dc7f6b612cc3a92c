import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sturdyQrPattern } from '#kit/qr-pattern.js';
import {
  readQuestions,
  typedQuestions,
} from '../../main/resources/org/tallystick/examples/municipality/pages/polls/typed-questions.js';

const PLAIN = { text: 'Cars?', answers: 'Yes; always\nNo', min: '1', max: '1', blank: true, budget: '' };
const PLANS = {
  text: 'Plans?',
  answers: 'Trees; shrubs; 250.50\nBench; 40',
  min: '0',
  max: '2',
  blank: false,
  budget: '300',
};

/**
 * @param {string} euros
 * @param {string} line
 */
function centsOf(euros, line) {
  assert.match(euros, /^[\d.]+$/, line);
  return Math.round(100 * Number(euros));
}

test('only a question with a budget has costs, after the last semicolon', () => {
  const outline = readQuestions([PLAIN, PLANS], centsOf);
  assert.deepEqual(outline.options, [
    { question: 0, text: 'Yes; always', cost: 0 },
    { question: 0, text: 'No', cost: 0 },
    { question: 1, text: 'Trees; shrubs', cost: 25_050 },
    { question: 1, text: 'Bench', cost: 4_000 },
  ]);
  assert.deepEqual(typedQuestions(outline), [PLAIN, PLANS]);
});

test('two columns of a spreadsheet can be pasted, and a line without a cost is named', () => {
  const pasted = readQuestions([{ ...PLANS, answers: '\n Bench\t€ 40\r\n\n' }], centsOf);
  assert.deepEqual(pasted.options, [{ question: 0, text: 'Bench', cost: 4_000 }]);
  assert.throws(() => readQuestions([{ ...PLANS, answers: 'Pond' }], centsOf), /Pond/);
});

test('the address on a letter fits a QR code, also with a long host', () => {
  assert.deepEqual(
    [180, 181, 300].map((length) => sturdyQrPattern('x'.repeat(length)).length),
    [53, 57, 69],
  );
});
