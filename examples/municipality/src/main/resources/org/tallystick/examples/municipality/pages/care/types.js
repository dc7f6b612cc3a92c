// The response types of `CareOperations.java`. Durations are in quarters of an hour.
/** @import { Address } from '../common/town.js' */
/** @import { DeviceView } from '../kit/devices.js' */

/** @typedef {{id: string, name: string}} CareParty */
/** @typedef {{person: string, name: string}} Staff */
/** @typedef {{carers: string[], midwife?: string}} CareTeam */
/** @typedef {{feeding: string, quarters: number, days: number}} Assessment */
/** @typedef {{insurers: CareParty[], colleagues: CareParty[], carers: Staff[], midwives: Staff[]}} CareOptions */

/**
 * @typedef {object} VisitLine
 * @property {string} id
 * @property {string} visit the id of the visit's first line
 * @property {string} carer
 * @property {string} start
 * @property {number} quarters
 * @property {string} enteredAt
 * @property {boolean} byOffice
 * @property {'OPEN' | 'ACCEPTED' | 'SILENT' | 'REJECTED' | 'REPLACED'} answer
 */

/** @typedef {{line: VisitLine, carer: string, counts: boolean, silentFrom?: string}} VisitView */

/**
 * @typedef {object} IndicationView
 * @property {Assessment} assessment
 * @property {string} [born]
 * @property {string} [lastDay]
 * @property {string[]} hospital
 * @property {{quarters: number, reason: string, midwife: string, at: string}[]} extras
 */

/**
 * @typedef {object} MotherAccess
 * @property {'CONTESTED' | 'AWAITS_APPROVAL' | 'NO_LETTER' | 'OUTDATED' | 'SENT' | 'BLOCKED' | 'ON_PHONE'} state
 * @property {number} letters
 * @property {DeviceView[]} phones
 * @property {string} [notBilledUntil]
 */

/**
 * @typedef {object} OfficeFacts
 * @property {CareParty} insurer
 * @property {string} insured
 * @property {CareTeam} team
 * @property {MotherAccess} access
 * @property {CareParty} [moveTo]
 * @property {string} [handover]
 * @property {{rounds: number, quarters: number, isUnderWay: boolean}} billing
 * @property {string} [held] the fault for which it stays out of the next statement
 */

/**
 * @typedef {object} CaseView
 * @property {string} id
 * @property {string} onLedger
 * @property {string} name
 * @property {Address} address
 * @property {string} due
 * @property {'OPEN' | 'CLOSED' | 'DONE' | 'ON_PAPER'} phase
 * @property {boolean} hasConsent
 * @property {IndicationView} indication
 * @property {Record<'indicated' | 'extra' | 'hospital' | 'elsewhere' | 'accepted' | 'waiting' | 'left', number>} hours
 * @property {VisitView[]} visits
 */

/** @typedef {CaseView & {office: OfficeFacts}} OfficeCase */

/**
 * @typedef {object} MotherView
 * @property {CaseView} care
 * @property {number} version
 * @property {string} supplier
 * @property {CareParty} insurer
 * @property {string} insured
 * @property {string} salt
 * @property {string} secret
 * @property {CareParty[]} colleagues
 * @property {CareParty} [moveTo]
 * @property {string} [handover]
 * @property {DeviceView[]} phones
 * @property {string} [unusedLetter] when it was made
 * @property {boolean} canConsent
 */

export {};
