// Uploads a list: choose the file, check its columns, see what would change, and ask a colleague's approval.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme } from '../common/town.js' */
/** @import { Layout } from '../lists/columns.js' */
import { listSchemes } from '../common/town.js';
import { buttons, card, el, explain, fileToBase64, fill, form, inputField, read, showStep } from '../kit/kit.js';
import { columnsPart, sheetField } from '../lists/columns.js';
import { schemeBoxes, tickedSchemes, writePatiently } from './parts.js';
import { previewCard } from './preview.js';
import { t } from './texts.js';
import { earlierLists } from './undo.js';

const EXAMPLE_FILE = 'families/example.csv';

/** As `ListColumns`. */
const FIELDS = /** @type {const} */ ([
  'clientNumber',
  'name',
  'secondParent',
  'address',
  'iban',
  'income',
  'child',
  'bsn',
  'born',
  'childCount',
]);

const JOINABLE = ['name', 'secondParent', 'address', 'child'];

/**
 * @param {Record<string, string>} parameters `scheme` is the name of the scheme to tick
 * @returns {Promise<Child>}
 */
export async function drawList({ scheme }) {
  const schemes = await listSchemes();
  const nextStep = el('div');
  let latest = 0;

  /**
   * @param {Blob | undefined} list
   * @param {number} [sheet]
   */
  async function inspect(list, sheet) {
    const turn = ++latest;
    fill(nextStep);
    const step = list && (await columnsStep(list, sheet).catch(explain));
    if (turn === latest) {
      showStep(nextStep, step);
    }
  }

  /**
   * @param {Blob} list
   * @param {number} [sheet]
   */
  async function columnsStep(list, sheet) {
    const file = await fileToBase64(list);
    /** @type {Layout} */
    const layout = await read('InspectList', { file, sheet });
    return checkStep(
      file,
      layout,
      sheetField(layout, (chosen) => inspect(list, chosen)),
      schemes,
      scheme,
    );
  }

  const field = inputField(t('list.file'), 'file', {
    type: 'file',
    accept: '.csv,.txt,.xlsx',
    onchange: (/** @type {Event} */ { target }) => inspect(/** @type {HTMLInputElement} */ (target).files?.[0]),
  });
  const tryExample = async () => inspect(await (await fetch(EXAMPLE_FILE)).blob());
  const example = el('a', { href: EXAMPLE_FILE, download: '' }, t('list.example'));
  return [
    card(
      t('list.choose'),
      el('p', t('list.explained'), ' ', example),
      field,
      buttons({ label: t('list.tryExample'), run: tryExample }),
    ),
    nextStep,
    await earlierLists(),
  ];
}

/**
 * A preview goes as soon as a column or a scheme changes, so that the officer never sends what was not shown.
 * @param {string} file in Base64
 * @param {Layout} layout
 * @param {Child} sheetChoice
 * @param {ListedScheme[]} schemes
 * @param {string} ticked
 */
function checkStep(file, layout, sheetChoice, schemes, ticked) {
  const preview = el('div');
  const columns = columnsPart(
    layout,
    FIELDS.map((key) => ({ key, label: t(`column.${key}`), isJoinable: JOINABLE.includes(key) })),
  );
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    fill(preview);
    const upload = { file, sheet: layout.sheet, mapping: columns.mapping(), schemes: tickedSchemes(values) };
    const missing = layout.required.find((key) => !upload.mapping.sources[key]?.length);
    if (missing) {
      return columns.complaintAbout(missing);
    }
    showStep(preview, previewCard(await writePatiently('PreviewList', { upload }), upload, schemes));
    return null;
  };
  const check = form([columns.element, schemeBoxes(schemes, ticked)], { label: t('list.check'), run });
  check.addEventListener('change', () => fill(preview));
  return [card(t('list.columns'), sheetChoice, check), preview];
}
