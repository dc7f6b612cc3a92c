// Selects the calls of a step that an approver needs to review. Does not use the DOM.

/** @import { ContractRecord } from '../../../tallystick.js' */
/** @import { VersionChange } from './parts.js' */

/** @param {ContractRecord} call */
export function isAdoption({ contract, name }) {
  return contract === 'dossiers' && name === 'Adopt';
}

/**
 * Whether a change that the server shows is that of the version which a call adopts.
 * @param {VersionChange | undefined} change
 * @param {ContractRecord} adoption
 * @returns {change is VersionChange}
 */
export function isChangeOf(change, { value: { version } }) {
  return change?.dossier === version.dossier.id && change?.version === Number(version.number);
}

/**
 * Leaves out the calls that can only stop a step, and those that set the term of a version which it adopts.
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
