package org.tallystick.internal.node.health.findings;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.Health.Cause;

/**
 * The remedy of each cause, for this node and for a peer. A remedy holds for every situation with its cause, because what a node
 * knows about the others may be out of date. A remedy for a peer names who must act, and deletes no data, since it may rest on a
 * peer's report. Braces enclose the peer's name, or one of the finding's details.
 */
final class Remedies {
    private record Remedy(Cause cause, boolean isForPeer, String template) {}

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final String FOLLOW_STATUS =
            "The operator of {peer} runs `tallystick status`, and applies the remedy that it prints.";
    private static final String STOP_DUPLICATE =
            " keeps the process that has the current store and signing watermark, and stops the"
                    + " other one. If that operator runs only one, the key may be compromised: notify the governors.";
    private static final String ACCEPT_RECOVERY =
            " asks the current governors for the id of their recovery, since former"
                    + " governors can also sign one, and runs `tallystick recover accept ID`"
                    + " (LedgerGovernance.acceptRecovery); no restart is needed.";

    private static final List<Remedy> ALL = List.of(
            own(Cause.NO_PEERS, "Check the setting `peers`, the firewall, and that the other nodes run."),
            own(
                    Cause.NO_QUORUM,
                    "The operator of each missing validator starts it if it is stopped, and otherwise applies the remedy"
                            + " that `tallystick status` prints there."),
            own(Cause.VALIDATORS_OFFLINE, "Postpone all maintenance, and follow the findings about them."),
            own(
                    Cause.CONSENSUS_DELAYED,
                    "Follow the findings about peers, or else check the validators' load and latency."),
            peer(
                    Cause.UNREACHABLE,
                    "The operator of {peer} starts the node with `tallystick run`. If it is running, that"
                            + " operator follows `tallystick status` there, and both operators check the settings `listen` and"
                            + " `peers` and the firewall."),
            peer(
                    Cause.ONE_WAY,
                    "The operator of {peer} opens its peer port for inbound connections, or corrects the setting"
                            + " `announce`. If both are right, the operators repair the firewall, proxy or route between them."),
            peer(
                    Cause.SATURATED_LINK,
                    "The operators of {peer} and of this node give the link between them more bandwidth, or the"
                            + " applications submit less data."),
            peer(
                    Cause.UNRESPONSIVE,
                    "The operator of {peer} follows `tallystick status` there. If the node does not respond, that"
                            + " operator checks the host's load and disk, and restarts it."),
            own(
                    Cause.NOT_ADMITTED,
                    "Send this node's `card.json` to the governors, who run {admission}. It then connects"
                            + " automatically. If they have done so, check the setting `peers`, the firewall, and that the other"
                            + " nodes run."),
            peer(
                    Cause.OTHER_GENESIS,
                    "The operators of {peer} and of this node compare the ledger id in `tallystick status` with the"
                            + " agreed one. The one whose id differs stops the node, moves `genesis.json`, `store`, `store.witness`"
                            + " and any `lists` out of its directory, and runs `tallystick join GENESIS ID` with the agreed genesis,"
                            + " then `tallystick run`."),
            own(Cause.DUPLICATE_KEY, "The operator of this node" + STOP_DUPLICATE),
            peer(Cause.DUPLICATE_KEY, "The operator of {peer}" + STOP_DUPLICATE),
            peer(
                    Cause.UNCONFIRMED_CLAIM,
                    "Keep this node running. Its operator checks that no copy of it runs; if none does, {peer}"
                            + " is faulty, and its operator inspects it."),
            own(
                    Cause.CLOCK_SKEW,
                    "Synchronise it with a time server; no restart is needed. If it is already correct, notify the"
                            + " validators' operators. While ledger time is ahead, it barely advances, and clients are"
                            + " served. If you set valid-until yourself, count it from Ledger.now()."),
            peer(
                    Cause.CLOCK_SKEW,
                    "The operator of {peer} synchronises the host's clock with a time server; no restart is needed."
                            + " If it is already correct, the other validators' operators do so."),
            own(Cause.BEHIND, "Wait, for example with `tallystick status --wait`."),
            peer(
                    Cause.BEHIND,
                    "It catches up automatically. The operator of {peer} waits for that with"
                            + " `tallystick status --wait`, which names the cause if it stalls."),
            own(
                    Cause.CANNOT_SYNC,
                    "Connect a peer that is in sync and has the history. Otherwise restore a newer backup, or enable"
                            + " snapshot sync and restart with a recent checkpoint from a member that you trust."),
            peer(Cause.CANNOT_SYNC, FOLLOW_STATUS),
            own(
                    Cause.HISTORY_GAP,
                    "It fetches them from its peers. If the gap does not shrink, connect a peer that has them."),
            own(Cause.KEY_HISTORY_GAP, "Run `tallystick store rebuild-history` (LedgerOperations.rebuildHistory)."),
            own(
                    Cause.CONSUMER_GAP,
                    "Rebuild it on a node that has them, or accept the gap with"
                            + " `tallystick store prune --release '{consumer}'` (LedgerOperations.releaseConsumer)."),
            // If the operator must act, the steps depend on the other validators, and SuspensionAdvisor selects them.
            own(Cause.SUSPENDED, "It resumes automatically once enough validators are connected to it and running."),
            peer(
                    Cause.SUSPENDED,
                    "It resumes once enough validators are connected to it and running, unless it has lost votes."
                            + " The operator of {peer} runs `tallystick status`, which names the next step, and passes it on if the"
                            + " governors must act."),
            own(
                    Cause.KEY_UNAVAILABLE,
                    "Restore access to the key. The node resumes within about 10 seconds after it signs again."),
            peer(
                    Cause.KEY_UNAVAILABLE,
                    "The operator of {peer} restarts the node with the voting key that its member card names."),
            own(
                    Cause.AWAITING_CONSENT,
                    "Review it, then approve its proposal through this node, or run `tallystick contract accept {code}`"
                            + " (LedgerGovernance.acceptCode); no restart is needed."),
            peer(
                    Cause.AWAITING_CONSENT,
                    "The operator of {peer} reviews the code that `tallystick status` names there, and consents"
                            + " with `tallystick contract accept HASH`; no restart is needed."),
            own(
                    Cause.OTHER_VERSION,
                    "Restart this node with a newer Tallystick version, or with that of the nodes that run the"
                            + " release. If no version runs it, notify the governors."),
            peer(
                    Cause.OTHER_VERSION,
                    "The operator of {peer} compares `tallystick --version` with the others. The one with the"
                            + " older version upgrades, and restarts the node."),
            own(Cause.RELEASE_PENDING, "Ask their operators to check their health status."),
            own(
                    Cause.MINORITY_THRESHOLD,
                    "A governor runs `tallystick propose thresholds {majority} {recoveryThreshold}`"
                            + " (in Java, proposes new Change.SetThresholds({majority}, {recoveryThreshold})),"
                            + " and others approve it if needed."),
            own(Cause.RECOVERY_PENDING, "The operator of this node" + ACCEPT_RECOVERY),
            peer(Cause.RECOVERY_PENDING, "The operator of {peer}" + ACCEPT_RECOVERY),
            own(
                    Cause.FORKED,
                    "Save the evidence, and agree on one branch with the other operators. Restart the nodes of the"
                            + " other branch with an empty store, then acknowledge the fork on each node (tallystick fork)."),
            peer(Cause.FORKED, FOLLOW_STATUS),
            own(
                    Cause.DIVERGED,
                    "Install the version of the application and its contracts that the others run. If a transaction"
                            + " is suspected, restart with the same store and a new checkpoint from another node, which skips the"
                            + " block. Otherwise move the store away, and restore a backup or start with an empty store."),
            peer(
                    Cause.DIVERGED,
                    "The operator of {peer} follows `tallystick status` there. All operators compare"
                            + " `tallystick --version`. If it is the same, the governors pause the contract that is not"
                            + " deterministic."),
            own(
                    Cause.UNREPRODUCED_BLOCK,
                    "Pause the contract until it is fixed; if it is deterministic, audit the other validators."
                            + " Then run `tallystick fork --save FOLDER --acknowledge`, which saves this node's result and ends"
                            + " this finding."),
            own(Cause.QUARANTINED_CALL, "If this recurs, pause the contract until it is fixed, or remove the sender."),
            own(
                    Cause.CONTRACT_ERROR,
                    "Compare the Java version, the class path and the sizes of heap and stack with those of the"
                            + " other nodes, then restart the node."),
            own(
                    Cause.DISK_FULL,
                    "Free disk space by enlarging the volume or removing other files, or restore write access. The"
                            + " node then resumes by itself within about 10 seconds. Until then it gets no blocks, and"
                            + " so no erasure orders. As a last resort, `tallystick store prune --keep-blocks 256`"
                            + " (LedgerOperations.prune) deletes older blocks permanently: first write a backup to another disk,"
                            + " unless another node retains them."),
            peer(
                    Cause.DISK_FULL,
                    "The operator of {peer} frees disk space by enlarging the volume or removing other files, or"
                            + " restores write access. A running node then resumes automatically."),
            own(
                    Cause.STORE_CORRUPT,
                    "Check the disk, connect a peer that has the data, and run `tallystick store repair`. If the node"
                            + " has failed, move its store away and keep it, then restore a backup or start with an empty store."),
            own(
                    Cause.OUT_OF_MEMORY,
                    "If the node has failed, restart it. If this recurs, raise -Xmx, or find what holds the memory in a"
                            + " heap dump."),
            own(
                    Cause.PROJECTION_LAG,
                    "The ledger is unaffected. The projection catches up once the database works and keeps pace."),
            own(Cause.QUOTA_NEARLY_USED, "If that use is intended, the governors approve `{command}`."),
            own(Cause.INTERNAL_ERROR, "Restart it, and report the error with the log."),
            own(Cause.NOTICE, ""));

    private Remedies() {}

    private static Remedy own(Cause cause, String template) {
        return new Remedy(cause, false, template);
    }

    private static Remedy peer(Cause cause, String template) {
        return new Remedy(cause, true, template);
    }

    /** Returns the remedy of a cause, which is for a peer if the values include {@code peer}. */
    static String of(Cause cause, Map<String, String> values) {
        String template = ALL.stream()
                .filter(remedy -> remedy.cause() == cause && remedy.isForPeer() == values.containsKey("peer"))
                .findFirst()
                .orElseThrow()
                .template();
        return PLACEHOLDER.matcher(template).replaceAll(name -> Matcher.quoteReplacement(values.get(name.group(1))));
    }

    /** Only a ledger with members can admit a node that is not a validator. */
    static String admission(boolean hasMembers) {
        String steps = "`tallystick propose add CARD` for a validator"
                + (hasMembers
                        ? ", or else approve `tallystick propose admit CARD`"
                        : "; this ledger has no members, so only its genesis admits observers");
        return of(Cause.NOT_ADMITTED, Map.of("admission", steps));
    }
}
