// Lets the user verify a proof in the browser, and shows what it proves.
import { LedgerError, readCheckpoint } from '../../tallystick.js';
import { stepEvent } from '../client/orders.js';
import { actionButton, output, recoverySentence } from './actions.js';
import { anchorNote, anchorOffer, saveButton } from './anchors.js';
import { card, el, link, note, quotedNames } from './elements.js';
import { number, time } from './formats.js';
import { session } from './session.js';
import { phrase, t } from './texts.js';

/** @import { Proof } from '../../tallystick.js' */
/** @import { ContractRecord } from '../client/values.js' */
/** @import { Child } from './elements.js' */

/**
 * @param {unknown} first
 * @param {unknown} second
 */
export function isSameJson(first, second) {
  return JSON.stringify(first) === JSON.stringify(second);
}

/** @param {Proof} proof */
function finalitySentence({ height, time: instant, signers, validators }) {
  const block = { height: number(height), time: time(instant) };
  return el('p', phrase('proof.block', { ...block, signers: quotedNames(signers), count: signers.length, validators }));
}

/** @param {Proof} proof */
function soleSignerSentence({ soleSigner }) {
  return soleSigner && el('p', phrase('proof.soleSigner', { signer: quotedNames([soleSigner]) }));
}

/**
 * Says whether the proof continues the user's checkpoint. Only then is anything unchanged.
 * @param {Proof & {isConfirmed?: boolean}} proof
 */
function linkSentence({ isLinked, isConfirmed, histories }) {
  const { checkpoint } = session.client.trust;
  if (isConfirmed && !(checkpoint && isLinked)) {
    return el('p', t('proof.confirmed'));
  } else if (!checkpoint) {
    return histories.length > 0 && el('p', t('proof.noCheckpoint'));
  }
  const values = { height: number(readCheckpoint(checkpoint).height) };
  return el('p', isLinked ? phrase('proof.linked', values) : phrase('proof.notLinked', values));
}

function trustSentence() {
  const basis = t(session.client.trust.checkpoint ? 'proof.restsOnCheckpoint' : 'proof.restsOnGenesis');
  return el('p', el('small', `${t('proof.ledger')} ${basis} `, link('trust', t('trust.title'))));
}

/**
 * Whether a transaction had no effect. An order step's transaction succeeds even if the step reverts.
 * @param {{status?: string, events?: readonly ContractRecord[]}} transaction
 */
export function hadNoEffect({ status = 'SUCCEEDED', events = [] }) {
  return status !== 'SUCCEEDED' || stepEvent('StepFailed', events) !== undefined;
}

/**
 * Renders what a proof establishes, using only the proof. A call that had no effect is not styled as a success.
 * @param {Proof & Parameters<typeof hadNoEffect>[0]} proof
 * @param {Child[]} claim what the block holds
 */
export function provenNote(proof, ...claim) {
  const hasFailed = hadNoEffect(proof);
  const proven = note(
    hasFailed ? 'warn' : 'good',
    el('strong', t(hasFailed ? 'proof.checkedFailure' : 'proof.checked')),
    finalitySentence(proof),
    soleSignerSentence(proof),
    proof.recoveries.map(recoverySentence),
    claim,
    linkSentence(proof),
    trustSentence(),
    saveButton(proof),
  );
  return el('div', proven, proof.anchor && anchorNote(proof.anchor), anchorOffer(proof));
}

/**
 * A card with a button that verifies a proof and checks that the displayed data matches it.
 * @template {Proof} Proven
 * @param {Record<string, unknown>} shown the values on the screen, under the names that the proof has for them
 * @param {() => Promise<Proven>} prove
 * @param {(proof: Proven) => Child} [describe]
 */
export function proofCard(shown, prove, describe = () => null) {
  const result = output();
  const checkButton = actionButton(t('proof.check'), result, async () => {
    const proof = await prove();
    const difference = Object.keys(shown).find((name) => !isSameJson(shown[name], Reflect.get(proof, name)));
    if (difference) {
      throw new LedgerError('BAD_PROOF', `the proof differs from this page in: ${difference}`);
    }
    return provenNote(proof, describe(proof));
  });
  return card(t('proof.title'), el('p', t('proof.checkHint')), checkButton, result);
}
