// Selects the calls of a step that an approver needs to review. Does not use the DOM.

/** @import { ContractRecord } from '../../../tallystick.js' */
/** @import { VersionChange } from './parts.js' */

/** @param {ContractRecord} call */
export function isAdoption({ contract, name }) {
  return contract === 'dossiers' && name === 'Adopt';
}

/**
 * Whether a change reported by the server belongs to the version that a call adopts.
 * @param {VersionChange | undefined} change
 * @param {ContractRecord} adoption
 * @returns {change is VersionChange}
 */
export function isChangeOf(change, { value: { version } }) {
  return change?.dossier === version.dossier.id && change?.version === Number(version.number);
}

/**
 * Omits guard calls, which can only abort a step, and calls that set the retention term of a version that the step
 * adopts.
 * @param {ContractRecord[]} step
 * @returns {ContractRecord[]}
 */
export function withoutBookkeeping(step) {
  const adopted = step.filter(isAdoption).map(({ value }) => value.commitment);
  return step.filter(({ contract, name, value }) => {
    const isCondition = contract === 'dossiers' && (name === 'WhileCurrent' || name === 'WhileLast');
    const isTerm = contract === 'attachments' && name === 'KeepUntil' && adopted.includes(value.commitment);
    return !isCondition && !isTerm;
  });
}
