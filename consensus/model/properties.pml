/* What search.pml checks in every state: agreement, the invariants that imply it, and the states that must be reachable. */

/* Prints a line the first time that a condition holds. The flag is hidden, so backtracking does not reset it. */
#ifdef COUNTEREXAMPLE
#define REPORT(verb, flag, condition) skip
#else
#define REPORT(verb, flag, condition) \
    if \
    :: !flag && (condition) -> flag = true; c_code { printf("%s %s\n", #verb, #flag); } \
    :: else \
    fi
#endif
#define ASSERT(name, condition) name = (condition); assert(name)
#define REACH(name, condition) REPORT(reached, name, condition)

/* With a seeded fault, the search continues past a violated invariant until it finds a fork. */
#ifdef UNTIL_FORK
#define INVARIANT(name, condition) REPORT(violated, name, !(condition))
#else
#define INVARIANT(name, condition) ASSERT(name, condition)
#endif

hidden byte Agreement, UniqueNotarization, FinalizedNotNullified, NotarizedExtendsFinal, NoEquivocation, DurableBeforeSent;
hidden byte AllViewsFinalized, AllViewsNullified, LeaderEquivocates, NotarizedAndNullified, FinalAfterSkippedView;
hidden byte NotarizedBlockAbandoned, FinalThroughDescendant, FinalWhenProposedAgain, RestartAfterVoting;
hidden byte finalizedViews, nullifiedViews;

#define sentAll(p, votes) ((sent[p] & (votes)) == (votes))
#define sentAny(p, votes) ((sent[p] & (votes)) != 0)

inline checkVotes(p, v) {
    INVARIANT(NoEquivocation, !sentAll(p, ANY_NOTARIZE(v)) && !sentAll(p, ANY_FINALIZE(v)) &&
        !(sentAny(p, ANY_FINALIZE(v)) && sentAny(p, NULLIFY(v))));
    INVARIANT(DurableBeforeSent, (sent[p] | journal[p]) == journal[p])
}

/* Compares the final proposal x with the notarized proposal y. */
inline checkPair(x, y) {
    checkAncestor(block[x], block[y]);
    INVARIANT(NotarizedExtendsFinal, viewOf(y) <= viewOf(x) || isAncestor);
    checkConflict(block[x], block[y]);
    REACH(NotarizedBlockAbandoned, isConflict);
    REACH(FinalThroughDescendant, parent[block[x]] == y && isNullified(0, viewOf(y)));
#ifdef COUNTEREXAMPLE
    if
    :: isConflict && isFinal(0, y) -> printf("blocks %d and %d conflict, and both are final\n", block[x], block[y])
    :: else
    fi;
#endif
    ASSERT(Agreement, !(isConflict && isFinal(0, y)))
}

inline checkFinal(x) {
    finalizedViews++;
    INVARIANT(FinalizedNotNullified, !isFinalized(0, x) || !isNullified(0, viewOf(x)));
    REACH(FinalAfterSkippedView, block[x] == x && viewOf(parent[x]) < viewOf(x) - 1);
    REACH(FinalWhenProposedAgain, block[x] != x);
    for (j : 1 .. PROPOSALS) {
        if
        :: isNotarized(0, j) -> checkPair(x, j)
        :: else
        fi
    }
}

inline checkProperties() {
    finalizedViews = 0;
    nullifiedViews = 0;
    for (i : 1 .. VIEWS) {
        for (j : 0 .. HONEST - 1) {
            checkVotes(j, i)
        }
        INVARIANT(UniqueNotarization, !(isNotarized(0, 2 * i - 1) && isNotarized(0, 2 * i)));
        REACH(LeaderEquivocates, exists(2 * i));
        REACH(NotarizedAndNullified, isNotarized(0, 2 * i) && isNullified(0, i));
        nullifiedViews = nullifiedViews + isNullified(0, i)
    }
    for (i : 1 .. PROPOSALS) {
        if
        :: isFinal(0, i) -> checkFinal(i)
        :: else
        fi
    }
    REACH(AllViewsFinalized, finalizedViews == VIEWS);
    REACH(AllViewsNullified, nullifiedViews == VIEWS);
    skip
}
