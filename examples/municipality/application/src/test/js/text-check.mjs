// Checks the texts of an application's pages, folder by folder. It needs nothing but Node.
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/** @typedef {Record<string, string>} Texts */

const IMPORT_OF_T = /import \{[^}]*\bt\b[^}]*} from '([^']+)'/;

/** A call of `t` with a literal key, and a comma if values follow. */
const CALL = /\bt\(\s*'([^']+)'\s*(,?)/g;

/** The server names these keys, so no module does. */
const SHARED_KEY = /^(reason|note|orderKind|operation|dossier|field|task)\./;

const REJECTION = /\b(?:refuse|ensure)\([^;]*?'([A-Z]\w+)',?\s*\)/g;

/**
 * @param {string} folder
 * @returns {string[]}
 */
function modulesBelow(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? modulesBelow(path) : [path].filter((file) => file.endsWith('.js'));
  });
}

/**
 * @param {string} file which imports nothing
 * @returns {Promise<Texts>}
 */
async function loadTexts(file) {
  return (await import(`data:text/javascript,${encodeURIComponent(readFileSync(file, 'utf8'))}`)).default;
}

/** @param {string} text */
function placeholdersOf(text) {
  return [...new Set(text.match(/\{[\w:]+}/g))].sort().join(' ');
}

/**
 * @param {Texts} english
 * @param {Texts} dutch
 * @param {string} sources of the modules that use these texts
 */
function problemsOfFolder(english, dutch, sources) {
  const problems = [];
  for (const key of Object.keys({ ...english, ...dutch })) {
    const stem = key.replace(/\.one$/, '');
    const isNamed = sources.includes(`'${stem}'`) || sources.includes(`\`${stem.replace(/[^.]*$/, '')}\${`);
    if (!english[key] || !dutch[key]) {
      problems.push(`${key} is missing in ${english[key] ? 'nl' : 'en'}`);
    } else if (placeholdersOf(english[key]) !== placeholdersOf(dutch[key])) {
      problems.push(`${key} has other placeholders in nl than in en`);
    } else if (!isNamed && !SHARED_KEY.test(key)) {
      problems.push(`${key} is not used`);
    }
  }
  for (const [, key, comma] of sources.matchAll(CALL)) {
    if (!english[key]) {
      problems.push(`${key} is used, and has no text`);
    } else if (!comma && placeholdersOf(english[key])) {
      problems.push(`${key} gets no values`);
    }
  }
  return problems;
}

/**
 * Finds translation problems in all folders whose texts.js calls `defineTexts`: a key or placeholder in only one
 * language, a key without a text, an unused text, a rejection without a message, and a shared key with two wordings.
 * @param {string} pages the folder of an application's pages
 * @param {string} [kit] the folder of the kit, whose reasons count too
 * @returns {Promise<string[]>} empty if all is well
 */
export async function textProblems(pages, kit) {
  const modules = modulesBelow(pages).map((file) => ({ file, source: readFileSync(file, 'utf8') }));
  const definitions = modules.filter(({ file, source }) => file.endsWith('texts.js') && /defineTexts\(/.test(source));
  const problems = [];
  /** @type {Map<string, string>} */
  const shared = new Map();
  for (const definition of definitions) {
    const folder = dirname(definition.file);
    const [english, dutch] = await Promise.all(['en.js', 'nl.js'].map((name) => loadTexts(join(folder, name))));
    const users = modules.filter(
      ({ file, source }) => join(dirname(file), IMPORT_OF_T.exec(source)?.[1] ?? '') === definition.file,
    );
    const found = problemsOfFolder(english, dutch, users.map(({ source }) => source).join('\n'));
    for (const [key, text] of Object.entries(english).filter(([name]) => SHARED_KEY.test(name))) {
      if ((shared.get(key) ?? text) !== text) {
        found.push(`${key} has other words in another folder`);
      }
      shared.set(key, text);
    }
    problems.push(...found.map((problem) => `${relative(pages, folder) || '.'}: ${problem}`));
  }
  const ofKit = kit ? await loadTexts(join(kit, 'en.js')) : {};
  for (const { file, source } of modules) {
    for (const [, reason] of source.matchAll(REJECTION)) {
      if (!shared.has(`reason.${reason}`) && !ofKit[`reason.${reason}`]) {
        problems.push(`${relative(pages, file)}: reason.${reason} has no text`);
      }
    }
  }
  return problems;
}
