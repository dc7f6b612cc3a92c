package org.tallystick.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The health of a node: one state, and a list of findings, each with its cause and remedy. Immutable, and compared by value.
 * Later versions may add methods, so use {@link #of} instead of implementing it.
 *
 * <p>What a peer reports about itself is authenticated by its node key, but not verified. Use findings about peers to inform
 * operators, never to trigger an action that cannot be undone.
 */
public interface Health {
    /** Returns a health with the given findings, of which the first is the {@link #reason}, if the state has one. */
    static Health of(State state, List<Finding> findings) {
        return new HealthValue(state, findings);
    }

    /** See {@link #of(State, List)}. */
    static Health of(State state, Finding... findings) {
        return of(state, List.of(findings));
    }

    /** Returns the node's state. */
    State state();

    /** Returns all current problems, in any state: first the {@link #reason}, then this node's others, then those of peers. */
    List<Finding> findings();

    /** Returns the findings with a cause, except those about a {@linkplain Finding#peer peer}. */
    default List<Finding> findings(Cause cause) {
        return findings().stream()
                .filter(finding -> finding.cause() == cause && finding.peer().isEmpty())
                .toList();
    }

    /** Returns whether there is a finding with a cause, except one about a {@linkplain Finding#peer peer}. */
    default boolean has(Cause cause) {
        return !findings(cause).isEmpty();
    }

    /** Returns why the node is catching up, stalled or failed; empty in the other states. */
    default Optional<Finding> reason() {
        return switch (state()) {
            case CATCHING_UP, STALLED, FAILED -> findings().stream().findFirst();
            case STARTING, RUNNING, CLOSED -> Optional.empty();
        };
    }

    /** Returns whether the {@link #reason} has a cause. */
    default boolean isBlockedBy(Cause cause) {
        return reason().filter(reason -> reason.cause() == cause).isPresent();
    }

    /** Returns whether calls can become final. A readiness probe should fail otherwise. */
    default boolean isRunning() {
        return state() == State.RUNNING;
    }

    /** Returns whether the node is running or can resume automatically. */
    default boolean isLive() {
        return state() != State.FAILED && state() != State.CLOSED;
    }

    /** Returns whether only a restart can help. A liveness probe should fail in that case. */
    default boolean needsRestart() {
        boolean isCuredByRestart =
                isBlockedBy(Cause.INTERNAL_ERROR) || isBlockedBy(Cause.DISK_FULL) || isBlockedBy(Cause.OUT_OF_MEMORY);
        return state() == State.CLOSED || (state() == State.FAILED && isCuredByRestart);
    }

    /** Returns one line of English with the state or its reason, and what needs attention, for at most eight peer findings. */
    default String describe() {
        List<String> sentences = new ArrayList<>();
        sentences.add(reason().map(Finding::describe).orElse(state().description()));
        List<Finding> others = findings().stream()
                .skip(reason().isPresent() ? 1 : 0)
                .filter(Finding::needsAttention)
                .toList();
        Stream.concat(
                        others.stream().filter(finding -> finding.peer().isEmpty()),
                        others.stream()
                                .filter(finding -> finding.peer().isPresent())
                                .limit(8))
                .forEach(finding -> sentences.add(finding.describe()));
        return String.join(" ", sentences);
    }

    /** The state of a node. */
    enum State {
        /** The node is opening, is in standby, or waits briefly for other validators to confirm its votes. */
        STARTING("The node is starting."),
        /** The node is downloading blocks or a snapshot from its peers. */
        CATCHING_UP("The node is catching up."),
        /** The node is synchronized, and a quorum of validators is participating. */
        RUNNING("The node is finalizing transactions."),
        /** The node makes no progress. It resumes by itself once the reason is resolved. */
        STALLED("The node is stalled."),
        /** The node has left the network until it is restarted. It serves reads, and has lost no acknowledged data. */
        FAILED("The node has failed."),
        /** The node has been closed. */
        CLOSED("The node is closed.");

        private final String description;

        State(String description) {
            this.description = description;
        }

        /** Returns the state as an English sentence. */
        public String description() {
            return description;
        }
    }

    /** One problem. Its texts are in English, with commands in backticks, and are safe for a terminal or a log. Immutable. */
    interface Finding {
        /** Returns a finding; the parameters are those of the methods with the same names. */
        static Finding of(
                Cause cause,
                Optional<String> peer,
                String text,
                String remedy,
                boolean needsAttention,
                Map<String, String> details) {
            return new FindingValue(cause, peer, text, remedy, needsAttention, details);
        }

        /** Returns the stable code, under which the operations runbook has an entry. */
        Cause cause();

        /** Returns the other node that has the problem, usually a validator's name; empty for this node or the whole ledger. */
        Optional<String> peer();

        /** Returns what was observed. It may contain network addresses. */
        String text();

        /** Returns who must do what; empty if the text includes it. It contains no network address. */
        String remedy();

        /** Returns false if the condition may be intended, such as a one-way link, or if other problems must be resolved first. */
        boolean needsAttention();

        /** Returns values for programs, by name. Each {@link Cause} lists its own; a finding about a peer has none. */
        Map<String, String> details();

        /** Returns one of the {@link #details}. */
        default Optional<String> detail(String name) {
            return Optional.ofNullable(details().get(name));
        }

        /** Returns the members of its JSON form, as the gateway writes it. */
        default Map<String, Object> toMap() {
            Map<String, Object> members = new LinkedHashMap<>();
            members.put("cause", cause().name());
            peer().ifPresent(name -> members.put("peer", name));
            members.put("text", text());
            members.put("remedy", remedy());
            members.put("needsAttention", needsAttention());
            members.put("details", details());
            return members;
        }

        /** Returns the text and the remedy. For a peer, its name and the cause replace the text, which may contain addresses. */
        default String describe() {
            String title = cause().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return (peer().map(name -> "Peer " + name + ": " + title + ".").orElse(text()) + " " + remedy()).strip();
        }
    }

    /** The cause of a finding. Later versions may add causes. */
    enum Cause {
        /** No peer is connected. */
        NO_PEERS,
        /** Too few validators vote to finalize a block. Details: {@code present}, {@code needed}, {@code validators}. */
        NO_QUORUM,
        /** Some validators do not vote, so the ledger tolerates fewer faults. Details: {@code validators}. */
        VALIDATORS_OFFLINE,
        /** Calls are pending and a quorum is participating, but no new block becomes final. */
        CONSENSUS_DELAYED,
        /** There is no connection to a validator, and nothing more specific is known. */
        UNREACHABLE,
        /** Connections or messages pass in one direction only. */
        ONE_WAY,
        /** More data is queued for the connection than it carries. */
        SATURATED_LINK,
        /** The peer is frozen or overloaded, or has failed for another reason. */
        UNRESPONSIVE,
        /** This node has no peers, and the blocks that it has do not admit it. */
        NOT_ADMITTED,
        /** The peer runs, but not this ledger. */
        OTHER_GENESIS,
        /** Two processes run with one node key. */
        DUPLICATE_KEY,
        /** The peer claims that this node's key is duplicated, but too few validators confirm that to rule out a lie. */
        UNCONFIRMED_CLAIM,
        /** The clock differs by more than 5 s from the validators' median or from ledger time. Details: {@code secondsAhead}. */
        CLOCK_SKEW,
        /** The node lacks final blocks. Details: {@code height} and {@code target}, or {@code snapshot} and {@code percent}. */
        BEHIND,
        /** No peer offers the blocks or the snapshot that the node needs. It keeps trying. */
        CANNOT_SYNC,
        /** The node lacks blocks that it skipped with a snapshot; the latest eight gaps. Details: {@code from}, {@code to}. */
        HISTORY_GAP,
        /** The node keeps all blocks, but lacks the key history of some. Details: {@code from}, {@code to}, {@code replayed}. */
        KEY_HISTORY_GAP,
        /** A consumer needs or has skipped blocks that the node lacks. Details: {@code consumer}, {@code blocks}. */
        CONSUMER_GAP,
        /** The validator does not vote, since it might contradict a vote that it has lost. Details: any {@code lossCode}. */
        SUSPENDED,
        /** The validator lacks its voting key, or the key cannot sign, for example because its HSM is unreachable. */
        KEY_UNAVAILABLE,
        /** The operator has not consented to released code. Details: {@code name}, {@code version}, {@code code}. */
        AWAITING_CONSENT,
        /** The Tallystick version lacks a protocol, or cannot run a release. Details: {@code name}, {@code version}, any {@code code}. */
        OTHER_VERSION,
        /** An approved release waits for validators to announce it. Details: {@code validators}, any {@code until}. */
        RELEASE_PENDING,
        /** A proposal needs no majority of the governors. Details: {@code majority}, {@code recoveryThreshold}. */
        MINORITY_THRESHOLD,
        /** A peer offers a recovery that the operator has not accepted. Details: {@code id}. */
        RECOVERY_PENDING,
        /** Two different blocks are proven final at one height. Details: {@code epoch}, {@code height}. */
        FORKED,
        /** The node computes another result for a block than other nodes. */
        DIVERGED,
        /** The validator skipped a final block that it could not reproduce; the first and latest three. Details: {@code height}. */
        UNREPRODUCED_BLOCK,
        /** The node rejects a transaction that would block the ledger; the latest eight. Details: {@code contracts}. */
        QUARANTINED_CALL,
        /** A contract threw an Error on a transaction that other nodes can execute. */
        CONTRACT_ERROR,
        /** The node cannot write to its disk, which is full, read-only or failing. */
        DISK_FULL,
        /** Stored data is inconsistent or unreadable. Details: {@code records}, unless the node has failed. */
        STORE_CORRUPT,
        /** The heap is or was full. The node stops, and is reopened once there is room; otherwise it fails within 60 s. */
        OUT_OF_MEMORY,
        /** The SQL projection fails, or has lagged for 5 s. Details: {@code error}, if it fails. */
        PROJECTION_LAG,
        /** An organisation has used 80% of a quota. Details: {@code organisation}, and the fields of a quota that suffices. */
        QUOTA_NEARLY_USED,
        /** The node has a bug, or its Java runtime lacks something. */
        INTERNAL_ERROR,
        /** A warning of a service, background task or subscription, or of another component. Its text includes the remedy. */
        NOTICE
    }
}
