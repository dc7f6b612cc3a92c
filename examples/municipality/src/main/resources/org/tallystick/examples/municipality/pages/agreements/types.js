// Types of the server's responses. Amounts are in cents: a number, or a string if large or taken from a call.
/** @import { Summary } from '../kit/orders.js' */
/** @import { Particulars } from '../parties/particulars.js' */

/** @typedef {number | string} Cents */
/** @typedef {{name: string}} Party */
/** @typedef {{budgetHolder: Cents, manager: Cents}} Limits */
/** @typedef {{account: string, costCentre: string}} Codes */
/** @typedef {'HOUR' | 'DAY' | 'PIECE' | 'KILOMETRE'} Unit */
/** @typedef {'S' | 'Z' | 'E' | 'AE' | 'O'} VatCategory */
/** @typedef {'DRAFT' | 'PROPOSED' | 'DECLINED' | 'SIGNED' | 'RUNNING' | 'EXHAUSTED' | 'ENDED' | 'TRANSFERRED'} Stand */
/** @typedef {'NONE' | 'OWN_PARTY' | 'COLLEAGUE' | 'OTHER_PARTY'} Turn */

/**
 * Mirrors `TermsRecords.AgreementTerms`. Rates (in euros) and percentages are decimal strings.
 * @typedef {object} Terms
 * @property {Party} client
 * @property {Party} supplier
 * @property {string} firstDay
 * @property {string} lastDay
 * @property {'MONTH' | 'QUARTER'} cycle
 * @property {string[]} rates
 * @property {Cents[]} milestones
 * @property {Cents} maximum
 * @property {{category: VatCategory, percent: string}} vat
 * @property {{percent: string, baseYear: number}} indexing
 * @property {Limits} clientMandates
 * @property {Limits} supplierMandates
 * @property {{days: number, maximum: Cents}} silence
 * @property {number} noticeDays
 * @property {number} paymentDays
 * @property {number} cutOffDays
 * @property {boolean} billAtOnce
 * @property {number} minCases
 * @property {string} wording the commitment
 */

/**
 * Mirrors the Java record.
 * @typedef {object} Wording
 * @property {string} salt
 * @property {string} secret
 * @property {string} title
 * @property {string} description
 * @property {{name: string, unit: Unit}[]} rates
 * @property {string[]} milestones
 * @property {Codes} client
 * @property {Codes} supplier
 * @property {string} routing
 * @property {string} exemption
 */

/**
 * As `AgreementOperations.SigningParty`.
 * @typedef {object} SigningParty
 * @property {Party} party
 * @property {Particulars} [particulars]
 * @property {{order: string, at: string}} [consent]
 * @property {string[]} persons
 */

/**
 * As `AgreementOperations.TermsView`.
 * @typedef {object} TermsView
 * @property {number} version
 * @property {Terms} terms
 * @property {string} hash
 * @property {'PROPOSED' | 'SIGNED' | 'DECLINED'} [state]
 * @property {Wording} [wording]
 * @property {string} [fault]
 * @property {SigningParty[]} parties the client, the supplier, and perhaps the party that leaves
 */

/** @typedef {TermsView & {wording: Wording}} CheckedTerms this browser has computed both hashes */
/** @typedef {{before?: TermsView, after: TermsView}} TermsChange */

/**
 * The subset of `TermsRecords.AgreementRow` that the web UI uses.
 * @typedef {object} Row
 * @property {number} version
 * @property {string} firstDay
 * @property {string} lastDay
 * @property {{by: Party, lastDay: string, at: string}} [notice]
 * @property {{reserved: number}} totals
 */

/**
 * Mirrors `AgreementOperations.AgreementView`.
 * @typedef {object} AgreementView
 * @property {string} id
 * @property {Party} me
 * @property {Stand} standing
 * @property {Turn} turn
 * @property {Row} [row]
 * @property {number[]} versions
 * @property {TermsChange} shown
 * @property {Summary} [order]
 * @property {boolean} maySign
 * @property {number} [yearWithoutBudget]
 * @property {string} today
 */

export {};
