// The header's line for a signed-in resident, with her name from the population register.
/** @import { Child } from '../../parts.js' */
import { read } from '../kit/kit.js';
import { bar as sessionBar } from '../kit/resident.js';
import { town } from './town.js';

/** @type {{account: string, name: Promise<string | undefined>} | undefined} the register is asked once per session */
let known;

/** @param {import('../../tallystick.js').Client} client */
function nameOf(client) {
  if (known?.account !== client.account) {
    known = { account: client.account, name: read('MyName', {}, client) };
  }
  return known.name;
}

/** @returns {Child} */
export function bar() {
  return sessionBar(town.subjects.includes('BENEFITS') ? nameOf : undefined);
}
