package org.tallystick.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.contract.registry.Release;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SafeText;
import org.tallystick.proof.RecoveryNotice;

/** The health status of a node. */
public sealed interface Health {
    /**
     * The node is opening, or has just connected to the other initial members.
     *
     * <p>Remedy: Wait.
     */
    record Starting() implements Health {}

    /**
     * The node is syncing blocks from its peers.
     *
     * <p>Remedy: Wait.
     */
    record CatchingUp(long height, long target) implements Health {}

    /**
     * The node is downloading a recent state snapshot, because it is new or its peers have pruned the next block it needs.
     *
     * <p>Remedy: Wait.
     *
     * @param height the snapshot height; 0 during snapshot discovery
     * @param percent the percentage of the state downloaded so far, 0 to 100
     * @param bytes the number of bytes downloaded so far
     */
    record SnapshotSync(long height, int percent, long bytes) implements Health {}

    /**
     * The node is synchronized, and a quorum of validators is participating.
     *
     * <p>Remedy: Follow its warnings, if it has any.
     *
     * @param role the node's consensus role
     * @param warnings non-fatal problems that need an operator's attention
     */
    record Running(Role role, List<Warning> warnings) implements Health {
        /** Copies the list. */
        public Running {
            warnings = List.copyOf(warnings);
        }

        /** The text of each warning, escaped so that it is safe for a terminal or a log. */
        public List<String> suggestions() {
            return warnings.stream()
                    .map(Warning::suggestion)
                    .map(SafeText::line)
                    .toList();
        }
    }

    /** A problem reported by a {@link Running} node. Later versions may add warning types. */
    sealed interface Warning
            permits Forked,
                    ValidatorsOffline,
                    Diagnosis.Finding,
                    StoreCorruption,
                    HistoryGap,
                    ConsumerGap,
                    ClockDifference,
                    MissingVersion,
                    ReleasePending,
                    Projection.Lag,
                    QuarantinedCall,
                    UnreproducedBlock,
                    Notice {
        /** Describes the cause and the suggested fix, for operators. */
        String suggestion();
    }

    /**
     * Two different blocks are proven final at one height. It is a warning while this node's branch continues, the cause of a
     * stall while it does not, and a failure once the node has downloaded a later block of the other branch.
     *
     * <p>Remedy: Agree on one branch with the other operators; see
     * {@code ledger-core/docs/run/operating.md#the-ledger-has-forked}.
     *
     * @param epoch the epoch of the conflicting blocks
     * @param height their height; the branches may have separated below it
     * @see LedgerOperations#forkEvidence()
     */
    record Forked(long epoch, long height) implements Warning, StallReport, Failure {
        @Override
        public String suggestion() {
            return "The ledger has forked: two different blocks are final at height " + height + ", in epoch " + epoch
                    + ". Save the evidence, and agree on one branch with the other operators. Restart the nodes of the"
                    + " other branch with an empty store, then acknowledge the fork on each node (tallystick fork).";
        }
    }

    /**
     * Some validators do not vote. The ledger continues with reduced fault tolerance. The {@link Diagnosis.Finding} warnings
     * that follow give the causes and remedies.
     *
     * <p>Remedy: Postpone all maintenance, and follow the findings.
     *
     * @param names the names of those validators; never empty
     */
    record ValidatorsOffline(List<String> names) implements Warning {
        /** Copies the list. */
        public ValidatorsOffline {
            names = List.copyOf(names);
        }

        @Override
        public String suggestion() {
            return "Validators are not voting: " + String.join(", ", names) + ".";
        }
    }

    /**
     * A text-only warning. It concerns a recovery that the node does not follow, calls recently rejected for lack of capacity,
     * its validator's suspension or conviction, a subscription, or {@linkplain LedgerService#warnings() a service} such as the
     * gateway.
     *
     * <p>Remedy: Follow its text. If it says that a task is not retried, report it with the log, and restart the node.
     */
    record Notice(String suggestion) implements Warning {}

    /**
     * A transaction that this node has dropped and rejects, because it would prevent blocks from becoming final. A node
     * reports the latest eight, each for ten minutes.
     *
     * <p>Remedy: Fix the contract; see {@code ledger-core/docs/run/quarantine.md}.
     *
     * @param transaction the transaction id
     * @param sender its sender
     * @param contracts the contracts that may be at fault, also inside a batch, order or proposal; usually one
     * @param cause what went wrong
     */
    record QuarantinedCall(Hash transaction, AccountId sender, List<ContractId> contracts, Cause cause)
            implements Warning {
        /** The reason for a quarantine. */
        public enum Cause {
            /** Validators computed different results, or only some of them computed one. */
            NONDETERMINISTIC,
            /** The call exceeded its deadline. */
            TIMEOUT,
            /** The call threw an Error. */
            ERROR
        }

        /** Copies the list. */
        public QuarantinedCall {
            contracts = List.copyOf(contracts);
        }

        /** Returns a clause that names the contracts and the cause. */
        public String reason() {
            String problem = switch (cause) {
                case NONDETERMINISTIC -> " gave different results on different validators";
                case TIMEOUT -> " exceeded the execution deadline";
                case ERROR -> " failed with an Error";
            };
            return "contract "
                    + String.join(
                            " or ", contracts.stream().map(ContractId::name).toList()) + problem;
        }

        @Override
        public String suggestion() {
            return "Transaction " + transaction + " of " + sender + " is quarantined: " + reason()
                    + ". If this recurs, pause the contract until it is fixed, or remove the sender.";
        }
    }

    /**
     * A final block that this validator could not reproduce, and
     * {@linkplain org.tallystick.api.bootstrap.LedgerBuilder#autoRejoin skipped by snapshot sync}. The first and the latest
     * three are reported, across restarts, until they are
     * {@linkplain LedgerOperations#acknowledgeDivergence acknowledged}.
     *
     * <p>Remedy: Pause and fix the contract, then save the evidence and acknowledge it; see
     * {@code ledger-core/docs/run/quarantine.md#rejoin-after-divergence}.
     *
     * @param height the block height
     * @param difference how the local execution differed
     * @param suspects names the transactions and contracts that may be the cause
     */
    record UnreproducedBlock(long height, String difference, String suspects) implements Warning {
        @Override
        public String suggestion() {
            return "This validator could not reproduce block " + height + " (" + difference
                    + "), and relies on the state that a quorum certified. Suspected: " + suspects
                    + ". Pause the contract until it is fixed; if it is deterministic, audit the other validators."
                    + " Then run `tallystick fork --save FOLDER --acknowledge`, which saves this node's result and ends"
                    + " this warning.";
        }
    }

    /**
     * An approved release is waiting for validators to announce that they can run it.
     *
     * <p>Remedy: Ask their operators to vote, or to accept the code.
     *
     * @param awaited the names of those validators; never empty
     * @param until the end of the grace period, in ledger time; empty once a quorum suffices
     */
    record ReleasePending(Release release, List<String> awaited, Optional<Instant> until) implements Warning {
        /** Copies the list. */
        public ReleasePending {
            awaited = List.copyOf(awaited);
        }

        @Override
        public String suggestion() {
            return "The release of " + release.name() + " " + release.version() + " is waiting for "
                    + String.join(", ", awaited)
                    + until.map(time -> " until " + time + "; then a quorum suffices")
                            .orElse("; a quorum suffices")
                    + ". Ask their operators to check their health status.";
        }
    }

    /**
     * A released contract or protocol version that this node will not run. When the version takes effect, the node stops
     * executing blocks but continues to serve reads.
     *
     * <p>Remedy: Accept the code, or install a Tallystick version that runs it; see
     * {@code ledger-core/docs/run/consent-to-code.md#when-your-node-has-not-consented}.
     *
     * @param name the contract id, or {@link Release#PROTOCOL}
     * @param version the version number
     * @param height the earliest block that needs it
     * @param timeLeft the estimated time until then, at the recent block rate; empty while no blocks are produced
     * @param code the code hash; empty for the protocol and built-in contracts
     * @param problem why the code cannot be loaded on this node; empty if loading was not attempted
     */
    record MissingVersion(
            String name,
            int version,
            long height,
            Optional<Duration> timeLeft,
            Optional<Hash> code,
            Optional<String> problem)
            implements Warning {
        /** Whether only {@link LedgerGovernance#acceptCode} is missing. */
        public boolean awaitsConsent() {
            return code.isPresent() && problem.isEmpty();
        }

        @Override
        public String suggestion() {
            return evidence() + " " + remedy();
        }

        /** Describes the version, and when it is needed. */
        public String evidence() {
            String left = timeLeft.filter(time -> !time.isZero())
                    .map(time -> ", in about " + time.toString().substring(2).toLowerCase(Locale.ROOT))
                    .orElse("");
            return "Version " + version + " of " + name + " is needed "
                    + (height == 0
                            ? "once the validators are ready or its grace period has ended"
                            : "from block " + height + left)
                    + ". Without it this node stops executing blocks, and only serves reads.";
        }

        /** Describes what this node's operator must do. */
        public String remedy() {
            if (awaitsConsent()) {
                return "Its operator has not consented to the code " + code.orElseThrow()
                        + ". Review it, then approve its proposal through this node, or run `tallystick accept "
                        + code.orElseThrow() + "` (LedgerGovernance.acceptCode); no restart is needed.";
            }
            return problem.map(
                            why -> "Its code " + code.orElseThrow() + " cannot be loaded here: " + why
                                    + ". Notify the governors; if other nodes run it, restart this node with their Tallystick version.")
                    .orElse("Restart this node with a newer Tallystick version.");
        }
    }

    /**
     * Clock skew of more than 5 s between the host's clock and ledger time, or the median of the validators' clocks.
     *
     * <p>Remedy: Compare the clock with a time server; see {@code ledger-core/docs/run/operating.md#the-clock-is-wrong}.
     *
     * @param ahead how far the host's clock is ahead, to the nearest 10 s; negative when it is behind
     */
    record ClockDifference(Duration ahead) implements Warning {
        @Override
        public String suggestion() {
            return "This host's clock is " + ahead.abs().toSeconds() + " s "
                    + (ahead.isNegative() ? "behind" : "ahead of")
                    + " the ledger's time. " + remedy();
        }

        /** Describes what this node's operator must do. */
        public String remedy() {
            return "Compare it with a time server. If it is right, the "
                    + (ahead.isNegative()
                            ? "validators' clocks were ahead, or the genesis is dated ahead: until that time has come, count"
                                    + " valid-until from the timestamp of Ledger.head()."
                            : "validators' clocks are behind, or this host was suspended; then this ends within a minute.");
        }
    }

    /**
     * The node lacks blocks that its retention covers, because it skipped them with a snapshot. It fetches them from any peer
     * that has them. The latest eight gaps are reported.
     *
     * <p>Remedy: Wait. If the gap does not shrink, connect a peer that has the blocks; see
     * {@code ledger-core/docs/run/operating.md#the-history-has-a-gap}.
     *
     * @param from the lowest missing height
     * @param to the highest missing height
     */
    record HistoryGap(long from, long to) implements Warning {
        @Override
        public String suggestion() {
            return "This node lacks the transactions and receipts of " + new BlockRange(from, to)
                    + ", which it skipped with a snapshot. It fetches them from its peers. If the gap does not shrink,"
                    + " connect a peer that has them.";
        }
    }

    /**
     * A {@linkplain LedgerOperations#registerConsumer consumer}, such as the projection, needs or has skipped blocks that this
     * node lacks. The warning survives restarts.
     *
     * <p>Remedy: Rebuild the consumer on a node that has the blocks, or accept the gap; see
     * {@code ledger-core/docs/run/operating.md#a-consumer-has-missed-blocks}.
     *
     * @param consumer its name
     * @param blocks the number of blocks, at least 1; too high if the consumer has read some of them elsewhere
     */
    record ConsumerGap(String consumer, long blocks) implements Warning {
        @Override
        public String suggestion() {
            return "The consumer " + consumer + " has missed the events of up to " + blocks
                    + " blocks, which this node lacks. Rebuild it on a node that has them, or accept the gap"
                    + " with `tallystick prune --release '" + consumer + "'` (LedgerOperations.releaseConsumer).";
        }
    }

    /** The role of a running node. */
    enum Role {
        /** Votes on blocks. */
        VALIDATOR,
        /** Follows the chain, serves queries, and forwards calls to the validators. */
        OBSERVER
    }

    /**
     * The node is open but is not making progress. It resumes once the cause is resolved.
     *
     * <p>Remedy: Follow the remedy of its cause.
     */
    record Stalled(StallReport report) implements Health {}

    /**
     * The node has stopped permanently and disconnected; the application decides how to react. No acknowledged data is lost. A
     * failing disk is reported as {@link StallReport.StorageUnavailable} instead.
     *
     * <p>Remedy: Follow the remedy of its cause. The node still serves reads.
     */
    record Failed(Failure failure) implements Health {}

    /**
     * The node has been closed.
     *
     * <p>Remedy: Open it again.
     */
    record Closed() implements Health {}

    /** Returns whether this is {@link Running}. */
    default boolean isRunning() {
        return this instanceof Running;
    }

    /** Returns the warnings of the given type, such as {@code MissingVersion.class}; empty unless this is {@link Running}. */
    default <W extends Warning> List<W> warningsOf(Class<W> kind) {
        if (!(this instanceof Running running)) {
            return List.of();
        }
        return running.warnings().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns the fork that this state reports, whether as a warning, a stall or a failure. */
    default Optional<Forked> fork() {
        return cause() instanceof Forked forked
                ? Optional.of(forked)
                : warningsOf(Forked.class).stream().findFirst();
    }

    /** Returns whether only a restart can help. A liveness probe should fail in that case. */
    default boolean needsRestart() {
        return this instanceof Closed
                || (this instanceof Failed failed
                        && (failed.failure() instanceof Failure.Internal
                                || failed.failure() instanceof Failure.StorageFailed));
    }

    /** Returns whether the node is running or can resume automatically. */
    default boolean isLive() {
        return !(this instanceof Failed || this instanceof Closed);
    }

    /** The name of this state, or of its cause if it has one: {@code Running}, {@code NoQuorum}, {@code Diverged}. */
    default String code() {
        return cause().getClass().getSimpleName();
    }

    private Object cause() {
        return this instanceof Stalled stalled
                ? stalled.report()
                : this instanceof Failed failed ? failed.failure() : this;
    }

    /** Returns an English description of this state, with the remedy. */
    default String describe() {
        return SafeText.line(buildDescription());
    }

    private String buildDescription() {
        if (this instanceof Running running) {
            return ("The node is finalizing transactions. " + String.join(" ", running.suggestions())).strip();
        } else if (this instanceof Stalled stalled) {
            return stalled.report().suggestion();
        } else if (this instanceof Failed failed) {
            return failed.failure().suggestion();
        } else if (this instanceof CatchingUp behind) {
            return "The node is catching up: block " + behind.height() + " of " + behind.target() + ".";
        } else if (this instanceof SnapshotSync sync) {
            return "The node is downloading a snapshot: " + sync.percent() + " % so far.";
        }
        return this instanceof Closed ? "The node is closed." : "The node is starting.";
    }

    /** The reason a node is stalled. */
    sealed interface StallReport {
        /** Describes the cause and the suggested fix, for operators. */
        String suggestion();

        private static String describe(List<Diagnosis.Finding> findings) {
            return findings.stream().map(Diagnosis.Finding::suggestion).collect(Collectors.joining(" "));
        }

        /**
         * Too few validators are participating to finalise a block.
         *
         * <p>Remedy: Follow the findings about the missing validators; see
         * {@code ledger-core/docs/run/operating.md#a-quorum-is-lost}.
         *
         * @param present the number participating
         * @param needed the number required
         * @param missing names of unreachable, frozen or failed validators; if there are none, of validators whose voting is
         *     suspended
         * @param findings the causes and remedies; at most eight
         */
        record NoQuorum(int present, int needed, List<String> missing, List<Diagnosis.Finding> findings)
                implements StallReport {
            /** Copies the lists. */
            public NoQuorum {
                missing = List.copyOf(missing);
                findings = List.copyOf(findings);
            }

            @Override
            public String suggestion() {
                return "No quorum of validators: " + needed + " must vote. Missing: " + String.join(", ", missing)
                        + ". " + (findings.isEmpty() ? "Their operators run `tallystick status`." : describe(findings));
            }
        }

        /**
         * No peers are connected.
         *
         * <p>Remedy: Check the setting {@code peers} and the firewall. The report has the last attempt for each address.
         *
         * @param attempts the result of the last connection attempt for each configured address; at most 32
         * @param findings the causes and remedies; at most eight, and none if all validators are merely unreachable
         */
        record NoPeers(List<String> attempts, List<Diagnosis.Finding> findings) implements StallReport {
            /** Copies the lists. */
            public NoPeers {
                attempts = List.copyOf(attempts);
                findings = List.copyOf(findings);
            }

            @Override
            public String suggestion() {
                if (!findings.isEmpty()) {
                    return "No peer is connected. " + describe(findings);
                }
                return attempts.isEmpty()
                        ? "No peer is connected, and no bootstrap address is configured. Configure at least one."
                        : "No peer is connected. Last attempts: " + String.join("; ", attempts)
                                + ". Check these addresses, the firewall, and that the other nodes run.";
            }
        }

        /**
         * Another process runs with this node's key, and this one is rejected by validators or does not vote.
         *
         * <p>Remedy: Stop one of the two; see {@code ledger-core/docs/run/operating.md#two-processes-have-one-key}.
         */
        record DuplicateKey(Diagnosis.Finding finding) implements StallReport {
            @Override
            public String suggestion() {
                return "Another process runs with this node's key. " + finding.remedy();
            }
        }

        /**
         * The next block needs a version that this node does not run. The node still serves reads. If the version only
         * {@linkplain MissingVersion#awaitsConsent awaits consent}, the node catches up automatically once consent is given.
         *
         * <p>Remedy: Accept its hash; see {@code ledger-core/docs/run/consent-to-code.md#when-your-node-has-not-consented}.
         */
        record VersionNeeded(MissingVersion missing) implements StallReport {
            @Override
            public String suggestion() {
                return missing.suggestion();
            }
        }

        /**
         * The node is stalled, and a peer is offering a recovery that the operator has not accepted.
         *
         * <p>Remedy: Obtain its id from the current governors, and accept it; see
         * {@code ledger-core/docs/run/operating.md#a-quorum-is-lost}.
         */
        record RecoveryPending(RecoveryNotice recovery) implements StallReport {
            @Override
            public String suggestion() {
                return evidence() + " " + remedy();
            }

            /** Describes the recovery. */
            public String evidence() {
                return "A peer offers the " + recovery.describe() + ".";
            }

            /** Describes what this node's operator must do. */
            public String remedy() {
                return "Ask the current governors for its id, since former governors can also sign a recovery. If they"
                        + " confirm it, run `tallystick accept --recovery ID` (LedgerGovernance.acceptRecovery).";
            }
        }

        /**
         * This validator is not voting, because it might contradict a signature that its store does not have.
         *
         * <p>Remedy: Connect the other validators. If the state persists, see
         * {@code ledger-core/docs/run/operating.md#a-validator-is-suspended}.
         *
         * @param reason the cause, and when voting resumes
         * @param remedy sentences that say who must do what, with commands in backticks; empty if the validator only has to wait
         * @param lossCode for {@link org.tallystick.api.bootstrap.LedgerBuilder#declareLoss}; present if the remedy names it, with the
         *     condition under which it is safe
         */
        record VotingSuspended(String reason, String remedy, Optional<String> lossCode) implements StallReport {
            @Override
            public String suggestion() {
                return ("This validator does not vote: " + reason + ". " + remedy).strip();
            }
        }

        /**
         * The disk is full, read-only or failing. The node neither votes nor finalizes blocks.
         *
         * <p>Remedy: Free space or restore write access; see {@code ledger-core/docs/run/operating.md#a-disk-is-full}.
         *
         * @param reason the last error of the store
         */
        record StorageUnavailable(String reason) implements StallReport {
            @Override
            public String suggestion() {
                return evidence() + " " + remedy();
            }

            /** Describes the error. */
            public String evidence() {
                return "The disk cannot be written: " + reason + ".";
            }

            /** Describes what this node's operator must do. */
            public String remedy() {
                return "Free disk space by enlarging the volume or removing other files, or restore write access. The node"
                        + " resumes within about 10 seconds. Until then it gets no blocks, and so no erasure orders."
                        + " As a last resort, `tallystick prune --keep-blocks 256` (LedgerOperations.prune) deletes older"
                        + " blocks permanently: first write a backup to another disk, unless another node retains them.";
            }
        }

        /**
         * The voting key cannot sign, for example because its HSM is unreachable. The node serves reads, but neither votes nor
         * follows blocks.
         *
         * <p>Remedy: Restore access to the key; see
         * {@code ledger-core/docs/run/hsm-and-vault.md#when-the-hsm-or-vault-is-unavailable}.
         *
         * @param reason the last error of the key
         */
        record KeyUnavailable(String reason) implements StallReport {
            @Override
            public String suggestion() {
                return "This validator cannot vote: " + reason + ". The node resumes within about 10 seconds after the"
                        + " key signs again.";
            }
        }

        /**
         * The heap was exhausted. The node is reopened from disk, with a backoff of up to 10 s.
         *
         * <p>Remedy: If it recurs, increase the heap, and look for a contract whose allocation size the caller controls.
         *
         * @param reason the error, and the contract if it occurred in one
         */
        record OutOfMemory(String reason) implements StallReport {
            @Override
            public String suggestion() {
                return "The node ran out of memory, and is being reopened: " + reason
                        + ". If this recurs, give it a larger heap, and look for a contract with unbounded,"
                        + " caller-controlled allocation.";
            }
        }

        /**
         * Snapshot sync has made no progress for 20 seconds: no peer offers a state that continues the checkpoint or this
         * node's blocks, or the checkpoint has expired. The node keeps trying.
         *
         * <p>Remedy: Connect a peer that is in sync and has the history, or restart with a recent checkpoint.
         *
         * @param reason what the peers offer, or why it was rejected
         */
        record SnapshotUnavailable(String reason) implements StallReport {
            @Override
            public String suggestion() {
                return "This node cannot join: " + reason + ". Connect a peer that is in sync and has the history,"
                        + " or restart with a recent checkpoint from a member that you trust.";
            }
        }

        /**
         * All peers have pruned the next block this node needs, and none offers a usable snapshot.
         *
         * <p>Remedy: Enable snapshot sync, connect a peer with all blocks, or restore a newer backup.
         *
         * @param height this node's block height
         * @param target the peers' block height
         */
        record BlocksPrunedByPeers(long height, long target) implements StallReport {
            @Override
            public String suggestion() {
                return "No peer has block " + (height + 1)
                        + " any more. Enable snapshot sync, connect a peer that still"
                        + " has it, or restore a newer backup.";
            }
        }

        /**
         * Validators have diverged: they compute different results for a proposed block, so it cannot reach a quorum.
         *
         * <p>Remedy: Start any offline validators, run the same Tallystick version on all nodes, and check that the contracts
         * are deterministic.
         *
         * @param height the block height
         * @param validator the name of a validator whose result differs
         * @param what the value that differs, such as the state root
         * @param dispute a sentence that names the transaction and the contract, if they are known
         */
        record DivergedResults(long height, String validator, String what, Optional<String> dispute)
                implements StallReport {
            @Override
            public String suggestion() {
                return "Validators have diverged: for block " + height + " the " + what + " of " + validator
                        + " differs"
                        + " from the one computed here. Run the same version of the application and its contracts on all"
                        + " validators, and look for contracts that use clocks, random numbers or files."
                        + dispute.map(text -> " " + text).orElse("");
            }
        }

        /**
         * Calls are pending and a quorum is participating, but no new block becomes final.
         *
         * <p>Remedy: Follow the findings. Without any, check the validators' load and latency.
         *
         * @param silent names of validators that have not voted on the pending block, if the engine knows them
         * @param detail the engine's state
         * @param findings the problems of validators and links, which are the likely causes; at most eight
         */
        record ConsensusDelayed(List<String> silent, String detail, List<Diagnosis.Finding> findings)
                implements StallReport {
            /** Copies the lists. */
            public ConsensusDelayed {
                silent = List.copyOf(silent);
                findings = List.copyOf(findings);
            }

            @Override
            public String suggestion() {
                String stall = "Calls are pending, but no new block is final (" + detail + "). ";
                if (!findings.isEmpty()) {
                    return stall + describe(findings);
                }
                return stall + "Check the load and the latency of the validators"
                        + (silent.isEmpty() ? "." : ", starting with: " + String.join(", ", silent) + ".");
            }
        }
    }

    /** The reason a node has stopped. */
    sealed interface Failure {
        /** Describes the cause and the suggested fix, for operators. */
        String suggestion();

        /**
         * Executing a certified block produced a different result from the one that the validators agreed on.
         *
         * <p>Remedy: Install the Tallystick version that the other nodes run. If a transaction is named, see
         * {@code ledger-core/docs/run/quarantine.md#rejoin-after-divergence}. Otherwise restore a backup or start with an
         * empty store. If the history differs, a backup may contain the fork too: use an empty store and a checkpoint.
         *
         * @param height the block height
         * @param what the value that differs, such as the state root
         * @param certified the value that the validators agreed on
         * @param computed this node's value
         * @param suspects names the transactions and contracts that may be the cause; empty if there are none
         */
        record Diverged(long height, String what, Hash certified, Hash computed, Optional<String> suspects)
                implements Failure {
            /** Creates a failure that no transaction explains. */
            public Diverged(long height, String what, Hash certified, Hash computed) {
                this(height, what, certified, computed, Optional.empty());
            }

            @Override
            public String suggestion() {
                return "This node has diverged: its " + what + " at block " + height + " is not the one that the ledger"
                        + " agreed on. Install the version of the application and its contracts that the others run, then"
                        + suspects.map(named ->
                                        " restart with the same store and a new checkpoint from another node, which"
                                                + " skips the block. Suspected: " + named + ".")
                                .orElse(" restore a backup or start with an empty store.");
            }
        }

        /**
         * The disk or the store failed: it could not be read or written.
         *
         * <p>Remedy: Free space or repair the disk, and restart the node. If the store stays unreadable, restore a backup.
         */
        record StorageFailed(String message) implements Failure {
            @Override
            public String suggestion() {
                return "The store failed: " + message + ". Free disk space or repair the disk, then restart the node.";
            }
        }

        /**
         * Signing with a voting key failed. A ledger that is already open waits for the key instead: see
         * {@link StallReport.KeyUnavailable}.
         *
         * <p>Remedy: Restore access to the key.
         */
        record KeyFailed(PublicKey key, String message) implements Failure {
            @Override
            public String suggestion() {
                return "The voting key failed: " + message + ". The node resumes when the key can sign again.";
            }
        }

        /**
         * The stored data is inconsistent or unreadable.
         *
         * <p>Remedy: Check the disk, then restore a backup or start with an empty store.
         */
        record StoreDamaged(String message) implements Failure {
            @Override
            public String suggestion() {
                return "The store is corrupt: " + message
                        + ". Check the disk, then restore a backup or start with an empty" + " store.";
            }
        }

        /**
         * A contract threw an Error on a transaction that the ledger has accepted, and that other nodes can therefore execute.
         *
         * <p>Remedy: Compare the Java version, class path, heap and stack with those of the other nodes, then restart.
         *
         * @param message names the transaction, the contract and the Error
         */
        record ContractError(String message) implements Failure {
            @Override
            public String suggestion() {
                return "A contract failed: " + message
                        + ". Compare the Java version, the class path and the sizes of heap"
                        + " and stack with those of the other nodes, then restart the node.";
            }
        }

        /**
         * This Tallystick version cannot run an active version. The node serves reads, and must be restarted with a library
         * version that can.
         *
         * <p>Remedy: Install the version that the other nodes run; see
         * {@code ledger-core/docs/run/backup-and-upgrade.md#upgrade-the-library}.
         */
        record VersionMissing(MissingVersion missing) implements Failure {
            @Override
            public String suggestion() {
                return missing.suggestion();
            }
        }

        /**
         * An internal error in the node.
         *
         * <p>Remedy: Restart the node, and report the error with the log.
         */
        record Internal(String message) implements Failure {
            @Override
            public String suggestion() {
                return "The node encountered an internal error: " + message
                        + ". Restart it, and report the error with the log.";
            }
        }
    }
}
