/** @import { Screen } from '../kit/router.js' */
import { t as common } from '../common/texts.js';
import { connectWith, ownKey } from '../kit/kit.js';

export const narrow = true;

/** @returns {Promise<void>} */
export async function start() {
  await connectWith(await ownKey('holder'));
}

/** @type {Record<string, Screen>} */
export const screens = { '': { title: common('welcome.title'), draw: () => null } };
