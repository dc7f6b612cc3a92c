/*
 * Every execution of the rules in rules.pml by four validators, up to a number of views. Run it with check.sh.
 * With VIEW_BY_VIEW, all votes of a view come before those of the next; without it, they interleave freely.
 * ledger-core/docs/reference/consensus-bft.md gives the bounds. Sent votes form a set that only grows, on which a validator
 * may act at any time or never. The Byzantine validator has signed every vote. There are three reductions:
 * - A view has at most two proposals. With votes for three, each would have one honest vote, and so no certificate.
 * - The honest validators are interchangeable, and so are the two proposals of a view.
 * - With VIEW_BY_VIEW, a finished view is reduced to its certificates. This needs a vote to depend only on the validator's
 *   own votes in that view, and on certificates of that view and earlier ones. A new rule must preserve that.
 */

#ifndef VIEWS
#define VIEWS 2
#endif
#if VIEWS < 1 || VIEWS > 5
#error "VIEWS must be 1 to 5"
#endif

#define totalPower 4
#ifdef FAULT_TWO_BYZANTINE
#define BYZANTINE 2
#else
#define BYZANTINE 1
#endif
#define HONEST (totalPower - BYZANTINE)

/* Every leader may equivocate: view v has the proposals 2v - 1 and 2v. A block has the number of its first proposal. */
#define PROPOSALS (2 * VIEWS)
#define viewOf(x) (((x) + 1) / 2)
#define firstProposal(v) ((v) == 0 -> 0 : 2 * (v) - 1)
#define rival(x) ((x) % 2 == 1 -> (x) + 1 : (x) - 1)
#define blockOf(x) block[x]
#define parentOf(b) parent[b]
#define exists(x) ((x) == 0 || block[x] != 0)
#define isProposed(p, x) true
#define mayHaveChild(b) true
#define mayRepeat(b) true
byte block[PROPOSALS + 1];
byte parent[PROPOSALS + 1];

/* A set of votes has one bit for each possible vote. */
#define NOTARIZE(x) (1 << (x))
#define FINALIZE(x) (1 << (PROPOSALS + (x)))
#define NULLIFY(v) (1 << (2 * PROPOSALS + (v)))
#define ANY_NOTARIZE(v) (NOTARIZE(2 * (v) - 1) | NOTARIZE(2 * (v)))
#define ANY_FINALIZE(v) (FINALIZE(2 * (v) - 1) | FINALIZE(2 * (v)))

/* The state of each honest validator. A crash loses its view and its memory. The sent votes only grow. */
byte view[3] = 1;
int memory[3];
int journal[3];
int sent[3];

#define currentView(p) view[p]
#define votedNotarize(p, v) ((memory[p] & ANY_NOTARIZE(v)) != 0)
#define votedFinalize(p, v) ((memory[p] & ANY_FINALIZE(v)) != 0)
#define votedNullify(p, v) ((memory[p] & NULLIFY(v)) != 0)

/* A sent vote may reach any validator at any later time, or never. Byzantine validators have signed every vote. */
#define sentPower(vote) (BYZANTINE + ((sent[0] & vote) != 0) + ((sent[1] & vote) != 0) + ((sent[2] & vote) != 0))
#ifdef VIEW_BY_VIEW
byte openView = 1;
int certificates; /* of the earlier views, as a set of votes */
#define isOpen(v) ((v) == openView)
#define power(vote) ((certificates & vote) != 0 -> totalPower : sentPower(vote))
#else
#define isOpen(v) true
#define power(vote) sentPower(vote)
#endif
#define notarizePower(p, x) power(NOTARIZE(x))
#define finalizePower(p, x) ((x) == 0 -> 0 : power(FINALIZE(x)))
#define nullifyPower(p, v) power(NULLIFY(v))

#include "rules.pml"

hidden int i, j, swapped;

#include "properties.pml"

/* The choices within one step; all are zero between steps. */
byte actor, chosen, basis;
bool isRepeat;
int vote;

/* Sets a variable to any number up to max that meets a condition, or to 0 if none does. */
#define OPTION(variable, max, condition, n) :: n <= max && condition(n) -> variable = n
#define CHOOSE(variable, max, condition) \
    skip; \
    if \
    OPTION(variable, max, condition, 1) OPTION(variable, max, condition, 2) OPTION(variable, max, condition, 3) \
    OPTION(variable, max, condition, 4) OPTION(variable, max, condition, 5) OPTION(variable, max, condition, 6) \
    OPTION(variable, max, condition, 7) OPTION(variable, max, condition, 8) OPTION(variable, max, condition, 9) \
    OPTION(variable, max, condition, 10) \
    :: else -> variable = 0 \
    fi

/* The two proposals of a view are interchangeable, so the second one is used only after the first. */
#define canNotarize(x) \
    (isOpen(viewOf(x)) && viewOf(x) >= view[actor] && mayNotarize(actor, x) && (x % 2 == 1 || exists(x - 1)))
#define canNullify(v) (isOpen(v) && v >= view[actor] && mayNullify(actor, v))
#define canFinalize(x) (isOpen(viewOf(x)) && exists(x) && mayFinalize(actor, x))
#define isEarlierBlock(b) (block[b] == b)

/* A validator enters a view with its first vote in it; entering earlier would only disable steps. */
inline tryNotarize() {
    CHOOSE(chosen, PROPOSALS, canNotarize);
    if
    :: !exists(chosen) -> /* the leader proposes a child of any earlier block, or that block again */
        if
        :: basis = 0
        :: CHOOSE(basis, 2 * viewOf(chosen) - 2, isEarlierBlock);
            if
            :: isRepeat = false
            :: basis != 0 && basis != block[rival(chosen)] -> isRepeat = true
            fi
        fi
    :: else
    fi;
    d_step {
        if
        :: chosen != 0 ->
            if
            :: !exists(chosen) && isRepeat -> block[chosen] = basis
            :: !exists(chosen) && !isRepeat -> block[chosen] = chosen; parent[chosen] = basis
            :: else
            fi;
            checkView(actor, viewOf(chosen));
            checkParent(actor, chosen);
            if
            :: mayEnter && isValidParent ->
                view[actor] = viewOf(chosen);
                vote = NOTARIZE(chosen);
                printf("validator %d votes notarize in view %d for block %d, child of block %d\n",
                    actor, viewOf(chosen), block[chosen], parent[block[chosen]])
            :: else
            fi
        :: else
        fi;
        skip
    }
}

inline tryNullify() {
    CHOOSE(chosen, VIEWS, canNullify);
    d_step {
        checkView(actor, chosen);
        if
        :: mayEnter ->
            view[actor] = chosen;
            vote = NULLIFY(chosen);
            printf("validator %d votes nullify in view %d\n", actor, chosen)
        :: else
        fi;
        chosen = 0
    }
}

inline tryFinalize() {
    CHOOSE(chosen, PROPOSALS, canFinalize);
    if
    :: chosen != 0 ->
        vote = FINALIZE(chosen);
        printf("validator %d votes finalize in view %d for block %d\n", actor, viewOf(chosen), block[chosen])
    :: else
    fi
}

inline sync() {
#ifdef FAULT_NULLIFY_NOT_JOURNALED
    journal[actor] = journal[actor] | (vote < NULLIFY(1) -> vote : 0)
#else
    journal[actor] = journal[actor] | vote
#endif
}

inline send() {
    sent[actor] = sent[actor] | vote
}

/* Rule: Journal. The validator restores its votes, and resumes in the highest view in which it notarized or nullified. */
inline restart() {
    d_step {
        printf("validator %d crashes and restarts\n", actor);
        REACH(RestartAfterVoting, sent[actor] != 0);
#ifdef FAULT_VOTES_FORGOTTEN_IN_RESTART
        memory[actor] = 0;
#else
        memory[actor] = journal[actor];
#endif
        view[actor] = 1;
        for (i : 1 .. VIEWS) {
            view[actor] = (votedNotarize(actor, i) || votedNullify(actor, i) -> i : view[actor])
        }
        skip
    }
}

/* Rule: Journal. A vote is on disk before it is sent. The validator may crash before either, or between them. */
inline cast() {
    memory[actor] = memory[actor] | vote;
    if
#ifdef FAULT_SEND_BEFORE_SYNC
    :: send(); sync()
    :: send(); restart()
#else
    :: sync(); send() /* after a crash between the two, the restored vote is sent, which equals a delay */
#endif
    :: printf("  the vote is neither synced nor sent\n"); restart()
    fi
}

#define SWAP(array, a, b) swapped = array[a]; array[a] = array[b]; array[b] = swapped

/* Symmetry reduction: the honest validators are interchangeable, so they are kept sorted by their sent votes. */
inline order(a, b) {
    if
    :: sent[a] < sent[b] -> SWAP(sent, a, b); SWAP(journal, a, b); SWAP(memory, a, b); SWAP(view, a, b)
    :: else
    fi
}

inline endStep() {
    d_step {
        if
        :: chosen != 0 && notarizePower(0, chosen) == BYZANTINE -> /* nobody has voted for the new proposal */
            block[chosen] = 0;
            parent[chosen] = 0
        :: else
        fi;
#ifndef COUNTEREXAMPLE
        order(0, 1);
        order(1, 2);
        order(0, 1);
#endif
        actor = 0; chosen = 0; basis = 0; isRepeat = false; vote = 0
    }
}

#ifdef VIEW_BY_VIEW
/* Keeps only the certificates of the open view and its notarized block, which becomes its first proposal. */
inline closeView() {
    i = firstProposal(openView);
    j = (isNotarized(0, i) -> i : i + 1);
    if
    :: isNotarized(0, j) ->
        certificates = certificates | NOTARIZE(i) | (isFinalized(0, j) -> FINALIZE(i) : 0);
        block[i] = (block[j] == j -> i : block[j]);
        parent[i] = parent[j]
    :: else -> block[i] = 0; parent[i] = 0
    fi;
    block[i + 1] = 0;
    parent[i + 1] = 0;
    certificates = certificates | (isNullified(0, openView) -> NULLIFY(openView) : 0);
    for (i : 0 .. HONEST - 1) {
        view[i] = 1; memory[i] = 0; journal[i] = 0; sent[i] = 0
    }
    openView++
}
#endif

active proctype Validators() {
    do
    :: d_step { checkProperties() }
#ifdef VIEW_BY_VIEW
    :: d_step { openView < VIEWS -> closeView() }
#endif
    :: atomic {
            if
            :: actor = 0
            :: actor = 1
            :: HONEST > 2 -> actor = 2
            fi;
            if
            :: tryFinalize()
            :: tryNotarize()
            :: tryNullify()
            :: restart()
            fi;
            if
            :: vote != 0 -> cast()
            :: else
            fi;
            endStep()
        }
    od
}
