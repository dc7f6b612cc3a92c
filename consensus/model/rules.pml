/*
 * The voting rules of bft, under the names of ledger-core/docs/reference/consensus-bft.md. Both search.pml and trace.pml
 * include this file: the search takes every step that the rules allow, and trace validation asserts that they allow every
 * step of the real engine. Each FAULT_ flag seeds one bug.
 *
 * p is a node, v a view, b a block, and x a proposal: a block in a view. Proposals are numbered in the order of their views.
 * Proposal 0 is block 0 in view 0: the genesis, or the boundary of the previous epoch. The including file defines:
 *
 *   totalPower                                  the voting power of all validators
 *   viewOf(x), blockOf(x), firstProposal(v)     the proposals
 *   parentOf(b), mayHaveChild(b), mayRepeat(b)  the blocks; a boundary has no child, and is proposed again instead
 *   currentView(p), isProposed(p, x)            isProposed: p leads the view, or has its leader's signature on x
 *   votedNotarize(p, v), votedNullify(p, v), votedFinalize(p, v)     the votes that p has cast
 *   notarizePower(p, x), nullifyPower(p, v), finalizePower(p, x)     the power of the votes that p knows
 */

#define maxFaulty ((totalPower - 1) / 3)

#ifdef FAULT_SMALL_QUORUM
#define quorum (totalPower - maxFaulty - 1)
#else
#define quorum (totalPower - maxFaulty)
#endif

/* A finalization counts as a notarization of the same block. */
#define isFinalized(p, x) (finalizePower(p, x) >= quorum)
#define isNotarized(p, x) ((x) == 0 || notarizePower(p, x) >= quorum || isFinalized(p, x))
#define isNullified(p, v) (nullifyPower(p, v) >= quorum)

/* Rule: Notarize, and Propose, as a proposal is its leader's notarize vote. The parent must also pass checkParent. */
#ifdef FAULT_NOTARIZE_TWICE
#define mayNotarize(p, x) (isProposed(p, x) && !votedNullify(p, viewOf(x)))
#else
#define mayNotarize(p, x) (isProposed(p, x) && !votedNullify(p, viewOf(x)) && !votedNotarize(p, viewOf(x)))
#endif

/* Rule: Nullify. The timer may fire at any time. */
#ifdef FAULT_NULLIFY_AFTER_FINALIZE
#define mayNullify(p, v) (!votedNullify(p, v))
#else
#define mayNullify(p, v) (!votedNullify(p, v) && !votedFinalize(p, v))
#endif

/* Rule: Finalize. It also applies after the validator has left the view. */
#if defined(FAULT_FINALIZE_AFTER_NULLIFY)
#define mayFinalize(p, x) (!votedFinalize(p, viewOf(x)) && isNotarized(p, x))
#elif defined(FAULT_FINALIZE_WITHOUT_NOTARIZATION)
#define mayFinalize(p, x) (!votedFinalize(p, viewOf(x)) && !votedNullify(p, viewOf(x)))
#else
#define mayFinalize(p, x) (!votedFinalize(p, viewOf(x)) && !votedNullify(p, viewOf(x)) && isNotarized(p, x))
#endif

/* Rule: Final. */
#ifdef FAULT_FINAL_ON_NOTARIZATION
#define isFinal(p, x) isNotarized(p, x)
#else
#define isFinal(p, x) isFinalized(p, x)
#endif

/* Rule: Epochs. Block b may follow block c as its child, or as the same boundary proposed again. */
#define mayFollow(b, c) ((parentOf(b) == (c) && mayHaveChild(c)) || ((b) == (c) && mayRepeat(c)))

#ifdef FAULT_UNNOTARIZED_PARENT
#define mayBuildOn(p, x) (isNotarized(p, x) || notarizePower(p, x) > maxFaulty)
#else
#define mayBuildOn(p, x) isNotarized(p, x)
#endif

#ifdef FAULT_SKIP_WITHOUT_NULLIFICATION
#define maySkip(p, v) true
#else
#define maySkip(p, v) isNullified(p, v)
#endif

/* The results of the checks below, and their loop variables. They are not part of the state. */
hidden byte mayEnter, isValidParent, isAncestor, isConflict;
hidden int earlierView, earlierProposal, ancestor;

/* Rule: Certificates. Notarize and nullify votes are cast in the current view, which only a certificate advances. */
inline checkView(node, wanted) {
    mayEnter = wanted == currentView(node);
    if
    :: wanted > currentView(node) ->
        mayEnter = isNullified(node, wanted - 1);
        for (earlierProposal : firstProposal(wanted - 1) .. firstProposal(wanted) - 1) {
            mayEnter = mayEnter || isNotarized(node, earlierProposal)
        }
    :: else
    fi;
    skip
}

/* Rules: Propose and Notarize. The parent is notarized in an earlier view, and all views between are nullified. */
inline checkParent(node, proposal) {
    isValidParent = false;
    earlierView = viewOf(proposal);
    do
    :: earlierView--;
        for (earlierProposal : firstProposal(earlierView) .. firstProposal(earlierView + 1) - 1) {
            isValidParent = isValidParent ||
                (mayFollow(blockOf(proposal), blockOf(earlierProposal)) && mayBuildOn(node, earlierProposal))
        }
        if
        :: isValidParent || earlierView == 0 || !maySkip(node, earlierView) -> break
        :: else
        fi
    od;
    skip
}

/* Whether the older block is the newer one, or one of its ancestors. */
inline checkAncestor(older, newer) {
    ancestor = newer;
    do
    :: ancestor != older && ancestor > 0 -> ancestor = parentOf(ancestor)
    :: else -> break
    od;
    isAncestor = ancestor == older
}

/* Two blocks conflict if they are not on one chain. */
inline checkConflict(left, right) {
    checkAncestor(left, right);
    isConflict = !isAncestor;
    checkAncestor(right, left);
    isConflict = isConflict && !isAncestor
}
