import '../../../../../ledger-core/server/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { fromHex, toHex } from '#gateway/tallystick.js';
import {
  openLetter,
  sealLetter,
} from '../../main/resources/org/tallystick/examples/municipality/pages/holder/sealed-letter.js';

const LETTER = 'A9ZG4G8ZQM528GKTCDES';
const PHONE = 'RKR4TZCKKJB2EJ2JVPBQ';

test('a seal is that of SealedLetterTest, and only the code of its phone opens it', async () => {
  const sealed = await sealLetter(LETTER, PHONE);

  assert.equal(sealed, 'ebae9fcb3ae2e074e5b55dada3c3adb30398363189d4d1b415d858ece923f7b4cb28fa9b');
  assert.equal(await openLetter(sealed, PHONE), LETTER);
  await assert.rejects(openLetter(sealed, LETTER), { reason: 'AlteredSeal' });
});

test('no changed seal opens, so the answers of a phone tell the town nothing of the code', async () => {
  const sealed = await sealLetter(LETTER, PHONE);
  const bytes = fromHex(sealed);
  const inOtherCase = Array.from(bytes, (byte, index) => toHex(bytes.with(index, byte ^ 0x20)));

  for (const changed of [...inOtherCase, `${sealed}00`, sealed.slice(0, 2 * LETTER.length), '']) {
    await assert.rejects(openLetter(changed, PHONE), { reason: 'AlteredSeal' });
  }
});
