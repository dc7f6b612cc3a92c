// The JSON types of `WorkViews` and of the contract records that it contains. Amounts are in cents.

/** @typedef {'HOUR' | 'DAY' | 'PIECE' | 'KILOMETRE'} Unit */
/** @typedef {'APPROVE' | 'WITHDRAW' | 'ACCEPT' | 'DISPUTE'} Decision */
/** @typedef {'QUANTITY' | 'RATE' | 'NOT_DELIVERED' | 'PERIOD' | 'BOOKING' | 'DUPLICATE' | 'OTHER'} ChosenGround */

/**
 * @typedef {'PREPARED' | 'APPROVED' | 'ACKNOWLEDGED' | 'NOTICED' | 'ACCEPTED' | 'BILLED' | 'DISPUTED' | 'CORRECTED'
 *   | 'WITHDRAWN' | 'OUTDATED'} State
 */

/**
 * @typedef {'MISSING' | 'UNREACHABLE' | 'CHANGED' | 'MALFORMED' | 'OTHER_SUBJECT' | 'OTHER_SUMS' | 'DAY_OUTSIDE'
 *   | 'IMPOSSIBLE_TIME'} Fault
 */

/**
 * @typedef {'BAD_NAME' | 'UNKNOWN_RATE' | 'BAD_DAY' | 'FUTURE_DAY' | 'BAD_QUANTITY' | 'TOTAL_AND_DAYS'
 *   | 'IMPOSSIBLE_DAY' | 'IMPOSSIBLE_TOTAL' | 'TOO_MANY_LINES' | 'ABOVE_MAXIMUM' | 'ABOVE_BUDGET' | 'HIDDEN_ROW'
 *   | 'SUM_ROW' | 'NO_QUANTITY' | 'OUTSIDE_PERIOD' | 'STATED_ALREADY' | 'STATED_OTHERWISE' | 'REPEATED_ROW'
 *   | 'SIMILAR_NAME' | 'LONG_DAY' | 'LONG_WEEKS' | 'BUSY_ELSEWHERE' | 'DISPUTED_BEFORE'
 *   | 'IMPOSSIBLE_ELSEWHERE'} Finding
 */

/** @typedef {'BLOCKS' | 'LEAVES_OUT' | 'WARNS'} Weight */
/** @typedef {{row: number, worker: string, finding: Finding, weight: Weight, detail: string}} Remark */
/** @typedef {{rate: number, day?: string, parts: number}} Line */
/** @typedef {{worker: string, remark: string, lines: Line[]}} Sheet */
/** @typedef {{item: {kind: string, index: number, hundredths: number}, price: number, amount: number}} Priced */
/** @typedef {{priced: Priced, name: string, unit?: Unit}} Item */
/** @typedef {{person: string, at: string}} Signoff */
/** @typedef {{account: string, costCentre: string}} Codes */

/**
 * @typedef {object} Heading
 * @property {string} agreement
 * @property {string} title
 * @property {string} other the name of the other party
 * @property {'MONTH' | 'QUARTER'} cycle
 * @property {boolean} isSupplier
 * @property {boolean} takesStatements
 */

/**
 * @typedef {object} Trail
 * @property {Signoff} preparer
 * @property {Signoff} [approver]
 * @property {string} [acknowledged]
 * @property {string} [noticed]
 * @property {Signoff} [decider]
 * @property {string} [decided]
 */

/**
 * @typedef {object} Row
 * @property {{agreement: string, period: string, version: number, credits?: string, cases: string[]}} entry
 * @property {number} amount
 * @property {string} [corrects]
 * @property {State} state
 * @property {Trail} trail
 * @property {{ground: ChosenGround | 'LINES_MISSING' | 'LINES_DIFFER', note?: string}} [objection]
 * @property {{supplier: {name: string}, year: number, number: number}} [invoice]
 * @property {Priced[]} credited
 */

/**
 * @typedef {object} Work
 * @property {string} id
 * @property {Row} row
 * @property {Item[]} items
 * @property {Sheet} [sheet]
 * @property {Fault} [fault]
 * @property {Remark[]} warnings
 * @property {Record<string, string>} names
 * @property {string} [note]
 * @property {string} [wish]
 * @property {string} [silenceAt]
 * @property {Decision[]} decisions
 * @property {'PREPARER' | 'MANDATE' | 'FUNCTION'} [bar]
 */

/**
 * @typedef {object} Period
 * @property {Heading} heading
 * @property {Codes} clientCodes
 * @property {Codes} supplierCodes
 * @property {number} left
 * @property {number} [budgetLeft]
 * @property {number} mandate
 * @property {boolean} isStopped
 * @property {boolean} mayErase
 * @property {Work[]} works
 */

/**
 * @typedef {object} Draft
 * @property {{sheet: Sheet, items: Item[], cents: number, isCorrection: boolean}[]} works
 * @property {{lines: object, entries: object[]}[]} batches
 * @property {Remark[]} remarks
 */

/** @typedef {{name: string, unit: Unit}} Rate */

export {};
