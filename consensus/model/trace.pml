/*
 * Replays one epoch of a recorded run from standard input, and asserts that rules.pml allows every step. Run it with check.sh.
 * A line is a word and three numbers; unused numbers are 0. Proposals are numbered in the order of their views. Proposal 0
 * is block 0, on which the epoch starts.
 *
 *   validator           validator, power                  declares a validator
 *   node                node, validator                   the node signs as that validator
 *   view                view, leader, first proposal      declares a view
 *   proposal            proposal, view, block             declares a block in a view
 *   block               block, parent, 1 for a boundary   declares a block
 *   notarize, finalize  node, proposal                    the node signs a vote
 *   nullify             node, view                        the same
 *   receive-KIND        node, proposal or view, signer    the node learns a notarize, finalize or nullify vote
 *   final               node, proposal                    the engine declares the block final
 *   commit              node, block                       the block is the node's head
 *   restart             node                              the node starts
 *   lose                node, view, kind of vote          a crash lost an unjournaled vote that no honest node received
 */

#define MAX_NODES 32
#define MAX_VALIDATORS 31
#define MAX_VIEWS 8192
#define MAX_PROPOSALS 16384

/* The replay is a single deterministic step, so no variable needs to be part of the state. */
hidden int line, first, second, third;
hidden int totalPower, power[MAX_VALIDATORS], leader[MAX_VIEWS], lowestProposal[MAX_VIEWS];
hidden int proposalView[MAX_PROPOSALS], block[MAX_PROPOSALS], parent[MAX_PROPOSALS], lastFinal;
hidden byte isBoundary[MAX_PROPOSALS];

/* For each node: its validator as a bit, its view, its own votes, and the signers of the votes that it has received. */
#define NOTARIZE 1
#define NULLIFY 2
#define FINALIZE 4
#define at(p, index) ((p) * MAX_PROPOSALS + (index))
hidden int self[MAX_NODES], view[MAX_NODES];
hidden byte ownVotes[MAX_NODES * MAX_PROPOSALS];
hidden int notarizeSigners[MAX_NODES * MAX_PROPOSALS], notarizeTally[MAX_NODES * MAX_PROPOSALS];
hidden int nullifySigners[MAX_NODES * MAX_PROPOSALS], nullifyTally[MAX_NODES * MAX_PROPOSALS];
hidden int finalizeSigners[MAX_NODES * MAX_PROPOSALS], finalizeTally[MAX_NODES * MAX_PROPOSALS];

#define viewOf(x) proposalView[x]
#define blockOf(x) block[x]
#define firstProposal(v) lowestProposal[v]
#define parentOf(b) parent[b]
#define mayHaveChild(b) (!isBoundary[b])
#define mayRepeat(b) isBoundary[b]
#define currentView(p) (view[p] == 0 -> 1 : view[p])
#define isProposed(p, x) (((self[p] | notarizeSigners[at(p, x)]) & (1 << leader[viewOf(x)])) != 0)
#define votedNotarize(p, v) ((ownVotes[at(p, v)] & NOTARIZE) != 0)
#define votedNullify(p, v) ((ownVotes[at(p, v)] & NULLIFY) != 0)
#define votedFinalize(p, v) ((ownVotes[at(p, v)] & FINALIZE) != 0)
#define notarizePower(p, x) notarizeTally[at(p, x)]
#define nullifyPower(p, v) nullifyTally[at(p, v)]
#define finalizePower(p, x) finalizeTally[at(p, x)]

#include "rules.pml"

c_decl { char word[32]; int fields; }
/* Without the parentheses around strcmp, spin rejects the call as a side effect. */
#define is(name) c_expr { fields == 4 && (strcmp)(word, name) == 0 }

#define REQUIRE(rule, condition) \
    if \
    :: !(condition) -> c_code { printf("rejected: line %d violates %s\n", line, #rule); }; assert(false) \
    :: else \
    fi

#define RECEIVE(signers, tally) \
    if \
    :: (signers[at(first, second)] & (1 << third)) == 0 -> \
        signers[at(first, second)] = signers[at(first, second)] | (1 << third); \
        tally[at(first, second)] = tally[at(first, second)] + power[third] \
    :: else \
    fi

inline enter(entered) {
    checkView(first, entered);
    REQUIRE(Certificates, mayEnter);
    view[first] = entered
}

inline cast(votedView, kind) {
    ownVotes[at(first, votedView)] = ownVotes[at(first, votedView)] | kind
}

/* A vote that a crash lost before it was synced or sent. The validator resumes in the highest view of its other votes. */
inline lose() {
    ownVotes[at(first, second)] = ownVotes[at(first, second)] & ~(1 << (third - 1));
    do
    :: view[first] > 1 && !votedNotarize(first, view[first]) && !votedNullify(first, view[first]) -> view[first]--
    :: else -> break
    od;
    skip
}

inline commit(committed) {
    checkConflict(committed, lastFinal);
    REQUIRE(Agreement, !isConflict);
    checkAncestor(lastFinal, committed);
    lastFinal = (isAncestor -> committed : lastFinal)
}

active proctype Replay() {
    d_step {
        do
        :: c_code { line++; fields = scanf("%31s %d %d %d", word, &first, &second, &third); };
            if
            :: c_expr { fields == EOF } -> break
            :: is("validator") -> power[first] = second; totalPower = totalPower + second
            :: is("node") -> self[first] = 1 << second
            :: is("view") -> leader[first] = second; lowestProposal[first] = third
            :: is("block") -> parent[first] = second; isBoundary[first] = third
            :: is("proposal") -> proposalView[first] = second; block[first] = third
            :: is("receive-notarize") -> RECEIVE(notarizeSigners, notarizeTally)
            :: is("receive-nullify") -> RECEIVE(nullifySigners, nullifyTally)
            :: is("receive-finalize") -> RECEIVE(finalizeSigners, finalizeTally)
            :: is("notarize") ->
                enter(viewOf(second));
                REQUIRE(Notarize, mayNotarize(first, second));
                checkParent(first, second);
                REQUIRE(Propose, isValidParent);
                cast(viewOf(second), NOTARIZE)
            :: is("nullify") ->
                enter(second);
                REQUIRE(Nullify, mayNullify(first, second));
                cast(second, NULLIFY)
            :: is("finalize") ->
                REQUIRE(Finalize, mayFinalize(first, second));
                cast(viewOf(second), FINALIZE)
            :: is("final") -> REQUIRE(Final, isFinal(first, second))
            :: is("commit") -> commit(second)
            :: is("restart")
            :: is("lose") -> lose()
            :: else -> REQUIRE(Syntax, false)
            fi
        od;
        c_code { printf("accepted: %d lines\n", line - 1); }
    }
}
