// Converts dates, months, durations and decimals between text and their integer encodings.

/**
 * @typedef {object} Scalar
 * @property {string} expected describes a right text
 * @property {bigint} min the lowest number
 * @property {bigint} max the highest number
 * @property {(text: string) => bigint | undefined} toNumber undefined for a text of another form
 * @property {(number: bigint) => string} toText
 */

const SECOND = 1_000n;
const MINUTE = 60n * SECOND;
const HOUR = 60n * MINUTE;
const DAY = 24n * HOUR;
const MILLI_PLACES = 3;
const DECIMAL_PLACES = 18;
const MAX_DECIMAL = BigInt('9'.repeat(38));
const EPOCH_YEAR = 1970n;
const MONTHS = 12n;
const DURATION_TEXT = /^(-?)P(?!$)(?:(\d+)D)?(?:T(?!$)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d{1,3})?)S)?)?$/;

/**
 * Parses a decimal such as `-1.5` into minor units.
 * @param {string} text with at most `places` digits after the point
 * @param {number} places
 */
function scaled(text, places) {
  const [whole, fraction = ''] = text.split('.');
  return BigInt(whole + fraction.padEnd(places, '0'));
}

/**
 * The inverse of `scaled`, without trailing zeros.
 * @param {bigint} number
 * @param {number} places
 */
function unscaled(number, places) {
  const digits = String(number < 0n ? -number : number).padStart(places + 1, '0');
  const fraction = digits.slice(-places).replace(/0+$/, '');
  return (number < 0n ? '-' : '') + digits.slice(0, -places) + (fraction && `.${fraction}`);
}

/** @type {Scalar} Counts days since 1970-01-01. */
export const DATE = {
  expected: 'a date such as 2026-01-31',
  min: -719_162n, // 0001-01-01
  max: 2_932_896n, // 9999-12-31
  toNumber(text) {
    const millis = /^\d{4}-\d\d-\d\d$/.test(text) ? Date.parse(text) : NaN;
    const days = Number.isNaN(millis) ? undefined : BigInt(millis) / DAY;
    // Date rolls 30 February over into March
    return days !== undefined && DATE.toText(days) === text ? days : undefined;
  },
  toText: (days) => new Date(Number(days * DAY)).toISOString().split('T')[0],
};

/** @type {Scalar} Counts months since 1970-01. */
export const MONTH = {
  expected: 'a month such as 2026-01',
  min: (1n - EPOCH_YEAR) * MONTHS,
  max: (10_000n - EPOCH_YEAR) * MONTHS - 1n,
  toNumber(text) {
    const [, year, month] = /^(\d{4})-(0[1-9]|1[0-2])$/.exec(text) ?? [];
    return year ? (BigInt(year) - EPOCH_YEAR) * MONTHS + BigInt(month) - 1n : undefined;
  },
  toText(months) {
    const sinceYearZero = months + EPOCH_YEAR * MONTHS;
    const month = (sinceYearZero % MONTHS) + 1n;
    return `${String(sinceYearZero / MONTHS).padStart(4, '0')}-${String(month).padStart(2, '0')}`;
  },
};

/** @type {Scalar} Counts milliseconds. */
export const DURATION = {
  expected: 'a duration such as PT1H30M or P14D',
  min: -(1n << 63n),
  max: (1n << 63n) - 1n,
  toNumber(text) {
    const parts = DURATION_TEXT.exec(text);
    if (!parts) {
      return undefined;
    }
    const [, sign, days = '0', hours = '0', minutes = '0', seconds = '0'] = parts;
    const length = BigInt(days) * DAY + BigInt(hours) * HOUR + BigInt(minutes) * MINUTE + scaled(seconds, MILLI_PLACES);
    return sign ? -length : length;
  },
  toText(millis) {
    const length = millis < 0n ? -millis : millis;
    const parts = [`${length / HOUR}H`, `${(length % HOUR) / MINUTE}M`, `${unscaled(length % MINUTE, MILLI_PLACES)}S`];
    const text = parts.filter((part) => !/^0[HMS]$/.test(part)).join('');
    return `${millis < 0n ? '-' : ''}PT${text || '0S'}`;
  },
};

/** @type {Scalar} Counts parts of 10⁻¹⁸. */
export const DECIMAL = {
  expected: "a decimal in a text, such as '-12.5', with at most 20 digits before the point and 18 after it",
  min: -MAX_DECIMAL,
  max: MAX_DECIMAL,
  toNumber: (text) => (/^-?\d{1,20}(\.\d{1,18})?$/.test(text) ? scaled(text, DECIMAL_PLACES) : undefined),
  toText: (number) => unscaled(number, DECIMAL_PLACES),
};
