package org.tallystick.consensus.mutants;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.consensus.mutants.Mutant.Edit;

/** Safety and liveness bugs that the conformance test must find. Each name starts with that of its engine and a colon. */
final class ConformanceMutants {

    private static final String RESEARCH = "consensus/research/src/main/java/org/tallystick/consensus/research/";
    private static final String TENDERMINT = RESEARCH + "tendermint/TendermintRules.java";
    private static final String IBFT = RESEARCH + "ibft/IbftRules.java";
    private static final String IBFT_ENGINE = RESEARCH + "ibft/IbftEngine.java";
    private static final String HOTSTUFF = RESEARCH + "hotstuff/HotStuffRules.java";
    private static final String JOLTEON = RESEARCH + "jolteon/JolteonRules.java";
    private static final String JOLTEON_ENGINE = RESEARCH + "jolteon/JolteonEngine.java";
    private static final String RAFT = RESEARCH + "raft/RaftRules.java";
    private static final String MINIMMIT = RESEARCH + "minimmit/MinimmitRules.java";
    private static final String TOOLKIT = "consensus/src/main/java/org/tallystick/consensus/toolkit/";

    private static final Edit[] VOTES_NOT_DURABLE = {
        new Edit(
                TOOLKIT + "DurableVoteState.java",
                "effects.accept(new Effect.Persist(nextPosition, codec.encode(message)));",
                ""),
        new Edit(TOOLKIT + "DurableVoteState.java", "lostUpTo = start.watermark().signed();", "")
    };

    private static final Edit VOTE_AFTER_TIMEOUT =
            new Edit(JOLTEON, "!signed.has(VOTE, round) && !signed.has(TIMEOUT, round)", "!signed.has(VOTE, round)");

    /** The bugs of {@link EngineMutants} that the attacks must find as well. */
    private static final Set<String> OF_BFT = Set.of(
            "a quorum one too small",
            "f + 1 votes make a nullification",
            "finalize after nullify",
            "own votes forgotten in a restart",
            "views between parent and block not nullified");

    private static final List<Mutant> OF_REFERENCE_ENGINES = List.of(
            of(
                    "tendermint: locking rule removed",
                    TENDERMINT,
                    "boolean isAllowed = lock.isEmpty()",
                    "boolean isAllowed = true"),
            of(
                    "tendermint: a lock lasts one round only",
                    TENDERMINT,
                    "lock.get().view().number() <= validRound",
                    "lock.get().view().number() < round.number() - 1 || lock.get().view().number() <= validRound"),
            of(
                    "tendermint: unlock condition reversed",
                    TENDERMINT,
                    "lock.get().view().number() <= validRound",
                    "lock.get().view().number() >= validRound"),
            of(
                    "tendermint: a nil precommit releases the lock",
                    TENDERMINT,
                    "precommit -> precommit.hasBlock() && precommit.view().height() == height);",
                    "precommit -> precommit.view().height() == height).filter(VoteStatement::hasBlock);"),
            of(
                    "tendermint: one prevote proves a valid round",
                    TENDERMINT,
                    "new ViewId(round.height(), validRound), quorum));",
                    "new ViewId(round.height(), validRound), 1));"),
            of(
                    "tendermint: a polka may mix values",
                    TENDERMINT,
                    "new ViewId(round.height(), validRound), quorum));",
                    "new ViewId(round.height(), validRound), 1)"
                            + " && votes.count(PREVOTE, new ViewId(round.height(), validRound)) >= quorum);"),
            of("tendermint: the leader ignores its valid value", TENDERMINT, "if (polka.isEmpty()) {", "if (true) {"),
            of(
                    "tendermint: a quorum one too small decides",
                    RESEARCH + "tendermint/TendermintEngine.java",
                    "signers >= quorum",
                    "signers >= quorum - 1"),
            of(
                    "tendermint: prevotes decide",
                    RESEARCH + "tendermint/TendermintEngine.java",
                    "equals(TendermintRules.PRECOMMIT)",
                    "equals(TendermintRules.PREVOTE)"),
            of(
                    "tendermint: precommit after a nil precommit",
                    TENDERMINT,
                    "} else if (!signed.has(PRECOMMIT, round)) {",
                    "} else if (!signed.has(PRECOMMIT, round) || votes.certificate(PREVOTE, round, quorum).isPresent()) {"),
            Mutant.of("tendermint: own votes forgotten in a restart", VOTES_NOT_DURABLE),
            of("ibft: pre-prepare not justified", IBFT, "isJustified(proposal) && blocks", "blocks"),
            of("ibft: highest prepared value ignored", IBFT, "change.reference() <= maxPreparedRound", "true"),
            of("ibft: prepared round not proven", IBFT, "return isProven &&", "return"),
            of("ibft: round changes omit the prepared value", IBFT, "if (lastCommit.isEmpty())", "if (true)"),
            of("ibft: f + 1 round changes justify", IBFT, "<= maxPreparedRound) >= quorum", "<= maxPreparedRound) > f"),
            of(
                    "ibft: lowest prepared round suffices",
                    IBFT,
                    "isProven && hasRoundChanges(round, preparedRound);",
                    "isProven && hasRoundChanges(round, Long.MAX_VALUE) && (round.number() == 0"
                            + " || votes.count(round, change -> change.kind().equals(ROUND_CHANGE)"
                            + " && change.reference() <= preparedRound) > 0);"),
            of(
                    "ibft: a round change proves its prepared value",
                    IBFT,
                    "boolean isProven = preparedRound == NOT_PREPARED",
                    "boolean isProven = preparedRound == NOT_PREPARED || votes.of(proposal.withKind(ROUND_CHANGE)).size() > 0"),
            of("ibft: prepares decide", IBFT_ENGINE, "equals(IbftRules.COMMIT)", "equals(IbftRules.PREPARE)"),
            of("ibft: a quorum one too small decides", IBFT_ENGINE, "signers >= quorum", "signers >= quorum - 1"),
            of(
                    "ibft: commit after a round change",
                    IBFT,
                    "if (hasTimedOut(round)) {",
                    "ViewId left = new ViewId(round.height(), Math.max(0, round.number() - 1));"
                            + " if (!signed.has(COMMIT, left)) { commit(left); } if (hasTimedOut(round)) {"),
            Mutant.of("ibft: own votes forgotten in a restart", VOTES_NOT_DURABLE),
            of("hotstuff: locking rule removed", HOTSTUFF, "&& isSafeNode(justify.get())", ""),
            of(
                    "hotstuff: lowest QC of the new-view messages unlocks",
                    HOTSTUFF,
                    "&& isSafeNode(justify.get())",
                    "&& (isSafeNode(justify.get()) || votes.of(NEW_VIEW, ViewId.of(view.number() - 1)).stream()"
                            + ".anyMatch(sent -> sent.statement().reference() <= proposal.reference()))"),
            of("hotstuff: lock one view too low", HOTSTUFF, ">= lockedView()", ">= lockedView() - 1"),
            of(
                    "hotstuff: two-chain commit",
                    HOTSTUFF,
                    "return isConsecutive ? parent.parent()",
                    "return view.number() == parentView + 1 ? parent.block()"),
            of(
                    "hotstuff: commit without consecutive views",
                    HOTSTUFF,
                    "isConsecutive ? parent.parent() : Hash.ZERO",
                    "parent.parent()"),
            of(
                    "hotstuff: commit with a gap before the parent",
                    HOTSTUFF,
                    "&& parentView == parent.reference() + 1",
                    ""),
            of("hotstuff: commit with a gap after the parent", HOTSTUFF, "view.number() == parentView + 1 &&", ""),
            Mutant.of("hotstuff: own votes forgotten in a restart", VOTES_NOT_DURABLE),
            of("jolteon: locking rule removed", JOLTEON, "&& mayExtend(round, qcRound)", ""),
            of("jolteon: highest QC of a TC ignored", JOLTEON, "timeout.reference() <= maxQcRound", "true"),
            of("jolteon: f + 1 timeouts make a TC", JOLTEON, "<= maxQcRound) >= quorum", "<= maxQcRound) > f"),
            of(
                    "jolteon: lowest QC of a TC suffices",
                    JOLTEON,
                    "|| hasTc(previous(round), qcRound);",
                    "|| (hasTc(previous(round), Long.MAX_VALUE) && votes.of(TIMEOUT, previous(round)).stream()"
                            + ".anyMatch(timeout -> timeout.statement().reference() <= qcRound));"),
            of(
                    "jolteon: one-chain commit",
                    JOLTEON_ENGINE,
                    "isCertified && isConsecutive ? Optional.of(statement.parent())",
                    "isCertified ? Optional.of(statement.block())"),
            of(
                    "jolteon: commit without consecutive rounds",
                    JOLTEON_ENGINE,
                    "isCertified && isConsecutive ?",
                    "isCertified ?"),
            of(
                    "jolteon: timeouts omit the highest QC",
                    JOLTEON,
                    "VoteStatement.of(TIMEOUT, round).withReference(qcHigh.view().number()), qcHigh);",
                    "VoteStatement.of(TIMEOUT, round));"),
            of(
                    "jolteon: one timeout is joined",
                    JOLTEON,
                    "votes.count(TIMEOUT, round) > f",
                    "votes.count(TIMEOUT, round) > 0"),
            Mutant.of("jolteon: vote after a timeout", VOTE_AFTER_TIMEOUT),
            Mutant.of(
                    "jolteon: vote after a timeout, sent only to the next leader",
                    VOTE_AFTER_TIMEOUT,
                    new Edit(JOLTEON_ENGINE, "Set.of(EnginePolicy.VOTE_BROADCAST)", "Set.of()")),
            Mutant.of(
                    "jolteon: vote after a timeout, without an inspector",
                    VOTE_AFTER_TIMEOUT,
                    new Edit(TOOLKIT + "AbstractEngine.java", "new ToolkitInspector(this)", "EngineInspector.NONE")),
            Mutant.of(
                    "jolteon: a timeout forgotten in a restart",
                    new Edit(
                            JOLTEON,
                            VOTE_AFTER_TIMEOUT.original(),
                            "!signed.has(VOTE, round) && !round.equals(timedOut)"),
                    new Edit(
                            JOLTEON,
                            "private void timeOut(ViewId round, VoteSet qcHigh) {",
                            "private ViewId timedOut; private void timeOut(ViewId round, VoteSet qcHigh) { timedOut = round;")),
            of(
                    "jolteon: a proposal of the previous round gets a vote",
                    JOLTEON,
                    "if (!signed.has(TIMEOUT, round) && pacemaker.hasExpired(TIMEOUT)) {",
                    "if (!signed.has(VOTE, previous(round))) { vote(previous(round)); }"
                            + " if (!signed.has(TIMEOUT, round) && pacemaker.hasExpired(TIMEOUT)) {"),
            Mutant.of(
                    "jolteon: a vote for every proposal",
                    new Edit(
                            JOLTEON,
                            "!signed.has(VOTE, round) && !signed.has(TIMEOUT, round)",
                            "!signed.has(TIMEOUT, round)"),
                    new Edit(JOLTEON, "proposal.withKind(VOTE)); return;", "proposal.withKind(VOTE));")),
            of("raft: no up-to-date check", RAFT, "if (lastLogTerm > last.view().number()", "if (true"),
            of("raft: up-to-date check ignores the index", RAFT, "&& lastLogIndex >= last.height()", ""),
            of(
                    "raft: up-to-date check ignores the term",
                    RAFT,
                    "if (lastLogTerm > last.view().number() || (lastLogTerm == last.view().number() && lastLogIndex >= last.height()))",
                    "if (lastLogIndex >= last.height())"),
            of("raft: a minority commits", RAFT, "servers >= quorum", "servers >= quorum - 1"),
            of(
                    "raft: entries of a stale term accepted",
                    RAFT,
                    "votes.of(APPEND, term).stream()",
                    "votes.viewsDownTo(ViewId.of(0)).stream().flatMap(any -> votes.of(APPEND, any).stream())"),
            of("raft: two votes in a term", RAFT, "if (!signed.has(VOTE, term)) {", "if (true) {"),
            Mutant.of("raft: log and vote forgotten in a restart", VOTES_NOT_DURABLE),
            of(
                    "minimmit: an M-notarization finalizes",
                    RESEARCH + "minimmit/MinimmitEngine.java",
                    "signers >= quorum",
                    "signers > quorum / 2"),
            of(
                    "minimmit: views skipped without nullification",
                    MINIMMIT,
                    "&& areNullifiedBetween(parentView, view)",
                    ""),
            of(
                    "minimmit: a timeout nullifies after a vote",
                    MINIMMIT,
                    "isUndecided(view) && pacemaker.hasExpired(NULLIFY)",
                    "pacemaker.hasExpired(NULLIFY)"),
            of(
                    "minimmit: one nullify message skips a view",
                    MINIMMIT,
                    "votes.certificate(NULLIFY, ViewId.of(skipped), m)",
                    "votes.certificate(NULLIFY, ViewId.of(skipped), 1)"),
            of("minimmit: no nullify after a split vote", MINIMMIT, "&& hasProofOfNoProgress(view)", "&& false"),
            of("minimmit: f + 1 messages end a view", MINIMMIT, "m = 2 * f + 1;", "m = f + 1;"),
            of(
                    "minimmit: vote after nullify",
                    MINIMMIT,
                    "notarization.isPresent() && isUndecided(view)",
                    "notarization.isPresent() && !signed.has(VOTE, view)"),
            of(
                    "minimmit: a second vote for a notarized block",
                    MINIMMIT,
                    "notarization.isPresent() && isUndecided(view)",
                    "notarization.isPresent() && !signed.has(NULLIFY, view)"));

    static final List<Mutant> ALL = Stream.concat(
                    OF_REFERENCE_ENGINES.stream(),
                    EngineMutants.ALL.stream()
                            .filter(mutant -> OF_BFT.contains(mutant.name()))
                            .map(mutant -> new Mutant("bft: " + mutant.name(), mutant.edits())))
            .toList();

    private ConformanceMutants() {}

    static String engineOf(Mutant mutant) {
        return mutant.name().substring(0, mutant.name().indexOf(':'));
    }

    private static Mutant of(String name, String file, String original, String replacement) {
        return Mutant.of(name, new Edit(file, original, replacement));
    }
}
