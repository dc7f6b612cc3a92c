// The page from which the print service saves its print station.
/** @import { Screen } from '../kit/router.js' */
import { Key } from '../../tallystick.js';
import { town } from '../common/town.js';
import { connectWith } from '../kit/kit.js';
import { printStationScreen } from '../kit/print/station.js';

export const narrow = true;

/** @returns {Promise<void>} */
export async function start() {
  await connectWith(await Key.generate());
}

/** @type {Record<string, Screen>} */
export const screens = { '': printStationScreen(new URL('saved.js', import.meta.url).href, () => town) };
