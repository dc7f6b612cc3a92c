// Uploads a list, for which the server returns the detected layout.
/** @import { Child } from '../../parts.js' */
/** @import { Layout } from './columns.js' */
import { el, explain, fileToBase64, fill, inputField, read, showStep, write } from '../kit/kit.js';
import { sheetField } from './columns.js';

/** Larger lists are compressed, so that 100,000 lines of CSV fit one request. */
const MAX_UNPACKED_BYTES = 1_000_000;

/** Each attempt takes about a minute, and a signed write is valid for five minutes. */
const MAX_TRIES = 5;

/**
 * Sends a write that may take minutes. A retry joins the running request.
 * @param {string} operation
 * @param {object} fields
 * @returns {Promise<any>}
 */
export async function writeWithRetries(operation, fields) {
  for (let tries = 1; ; tries++) {
    try {
      return await write(operation, fields);
    } catch (error) {
      if (tries === MAX_TRIES || /** @type {{reason?: string}} */ (error).reason !== 'OutcomeUnknown') {
        throw error;
      }
    }
  }
}

/** @param {Blob} list */
async function packed(list) {
  if (list.size <= MAX_UNPACKED_BYTES) {
    return list;
  }
  return new Response(list.stream().pipeThrough(new CompressionStream('gzip'))).blob();
}

/**
 * A field for a list, and the place where the step for the latest choice appears.
 * @param {object} upload
 * @param {string} upload.label of the field
 * @param {string} upload.inspection the read that returns a layout
 * @param {string} upload.example the address of a list to try
 * @param {(file: string, layout: Layout, sheetChoice: Child) => Child} upload.step gets the file in Base64
 * @returns {{field: HTMLElement, tryExample: () => Promise<null>, nextStep: HTMLElement}}
 */
export function listUpload({ label, inspection, example, step }) {
  const nextStep = el('div');
  let latest = 0;

  /**
   * @param {Blob | undefined} list
   * @param {number} [sheet]
   */
  async function inspect(list, sheet) {
    const turn = ++latest;
    fill(nextStep);
    const content = list && (await stepFor(list, sheet).catch(explain));
    if (turn === latest) {
      showStep(nextStep, content);
    }
    return null;
  }

  /**
   * @param {Blob} list
   * @param {number} [sheet]
   */
  async function stepFor(list, sheet) {
    const file = await fileToBase64(await packed(list));
    /** @type {Layout} */
    const layout = await read(inspection, { file, sheet });
    return step(
      file,
      layout,
      sheetField(layout, (chosen) => inspect(list, chosen)),
    );
  }

  const field = inputField(label, 'file', {
    type: 'file',
    accept: '.csv,.txt,.xlsx',
    onchange: (/** @type {Event} */ { target }) => inspect(/** @type {HTMLInputElement} */ (target).files?.[0]),
  });
  return { field, tryExample: async () => inspect(await (await fetch(example)).blob()), nextStep };
}
