// What can be checked of the sign-in without a browser. SignInIT has the rest.
import assert from 'node:assert/strict';
import test from 'node:test';
import { responseIn, backAddress, journey, wishToSignIn } from '#kit/sign-in/tab.js';

const stored = new Map();
Object.defineProperty(globalThis, 'sessionStorage', {
  value: { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) },
});

/** @param {string} rest of the address */
function answerAt(rest) {
  return responseIn(new URL(`https://town.example/app/kit/sign-in.html${rest}`));
}

test('an answer is in the query or in the fragment', () => {
  const callback = { code: 'a+b', error: undefined, issuer: 'https://login.example' };
  for (const sign of '?#') {
    assert.deepEqual(answerAt(`${sign}code=a%2Bb&state=s&iss=https%3A%2F%2Flogin.example`), { state: 's', callback });
  }
  assert.equal(answerAt('?error=access_denied')?.callback.error, 'access_denied');
});

test('the return from signing out is no answer', () => {
  assert.equal(answerAt('?state=s'), undefined);
  assert.equal(answerAt('#renew'), undefined);
});

test('the way back never leaves the application', () => {
  assert.equal(journey().isWished, undefined);
  const home = backAddress().href;
  wishToSignIn('#/office/families');
  assert.equal(backAddress().href, `${home}#/office/families`);
  wishToSignIn('//evil.example');
  assert.equal(backAddress().href, `${home}#//evil.example`);
});
