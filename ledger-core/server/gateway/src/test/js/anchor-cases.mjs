// The cases of anchors and time stamps, which the Java code is tested against too.
import { readFileSync } from 'node:fs';

const RESOURCES = new URL('../../../../../extensions/anchor/src/test/resources/', import.meta.url);

/**
 * @param {string} file with ` | ` between the fields of a line; the last field is in Base64
 * @returns {Map<string, {fields: string[], bytes: Buffer}>} by the first field
 */
export function readCases(file) {
  const lines = readFileSync(new URL(file, RESOURCES), 'utf8').split('\n');
  const rows = lines.filter((line) => line && !line.startsWith('#')).map((line) => line.split(' | '));
  return new Map(
    rows.map(([name, ...fields]) => [
      name,
      { fields: fields.slice(0, -1), bytes: Buffer.from(fields.at(-1) ?? '', 'base64') },
    ]),
  );
}

/**
 * @param {ReturnType<typeof readCases>} cases
 * @param {string} name
 */
export function bytesOf(cases, name) {
  return cases.get(name)?.bytes ?? Buffer.of();
}
