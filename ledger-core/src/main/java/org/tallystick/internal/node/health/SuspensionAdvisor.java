package org.tallystick.internal.node.health;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Governance;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.EngineStatus.Role;

/**
 * Selects the remedy for a validator that does not vote. The predicates take a validator's index.
 *
 * @param config the current epoch's configuration
 * @param self this validator's index
 * @param isOnline whether a validator is connected; true for this one
 * @param isVoting whether a validator reports that it votes
 * @param isSuspended whether another, connected validator has lost votes or blocks too
 * @param isQuorum whether the selected validators suffice to finalize blocks
 * @param lossCode the code with which this validator's operator declares a loss
 */
record SuspensionAdvisor(
        LedgerConfig config,
        int self,
        IntPredicate isOnline,
        IntPredicate isVoting,
        IntPredicate isSuspended,
        Predicate<IntPredicate> isQuorum,
        String lossCode) {
    private static final Pattern SHELL_WORD = Pattern.compile("\\w[\\w.-]*");

    Finding advise(EngineStatus status) {
        if (!status.canDeclareLoss()) {
            return Findings.suspended(status.detail(), Optional.empty(), Optional.empty());
        } else if (status.role() == Role.CONFIRMING) {
            return withCode(status, forMissingJournal());
        } else if (status.role() == Role.BELOW_WATERMARK) {
            return withCode(status, forOldStore());
        } else if (config.governance().isEmpty()) {
            return withCode(status, forLostVotesWithoutGovernors());
        } else if (isQuorum.test(this::canVote)) {
            return Findings.suspended(
                    status.detail(), Optional.of("The others have a quorum. " + newEpoch()), Optional.empty());
        }
        return withCode(status, forLostQuorum(config.governance().get()));
    }

    private Finding withCode(EngineStatus status, String remedy) {
        return Findings.suspended(status.detail(), Optional.of(remedy), Optional.of(lossCode));
    }

    private String forMissingJournal() {
        return startOffline() + "Only if this validator has never voted on this ledger, or no missing node has later"
                + " blocks, " + declareLoss() + ".";
    }

    private String forOldStore() {
        String first = isQuorum.test(this::canVote)
                ? "The others have a quorum, so it resumes by itself when they pass that point. Otherwise connect"
                : startOffline() + allConnected() + "Connect";
        return first + " a node that has the later blocks, or put back the store that this node last used. Only if"
                + " those blocks are permanently lost on all nodes, " + declareLoss()
                + "; new blocks then replace them."
                + otherOperators();
    }

    private String forLostVotesWithoutGovernors() {
        if (isQuorum.test(this::canVote)) {
            return "The others have a quorum. To make this validator vote now, make sure that no other node has its key,"
                    + " then " + declareLoss() + ".";
        }
        return "The others have no quorum without it. " + startOffline() + requireHighestBlock() + " Then "
                + declareLoss() + "." + otherOperators();
    }

    private String forLostQuorum(Governance governance) {
        String recovery = requireHighestBlock() + " Then " + governance.recoveryThreshold()
                + " of the governors each run"
                + " `tallystick recover sign FILE " + validatorArguments()
                + " --key KEY` with the path of their recovery.p12, passing FILE on, and the"
                + " operator of every other node runs `tallystick recover accept ID` with the id that it prints"
                + " (in Java: LedgerGovernance.recover). Only if the recovery keys are lost, " + declareLoss() + ".";
        boolean canRegainQuorum = isQuorum.test(i -> i != self && !isSuspended.test(i));
        return canRegainQuorum
                ? startOffline() + awaitOthers() + newEpoch()
                        + " If too many validators are permanently lost, recover the ledger instead. " + recovery
                : "Too few validators can vote to approve a new epoch, so the ledger needs a recovery. "
                        + startOffline() + recovery;
    }

    private static String newEpoch() {
        return "To start the next epoch, a governor runs `tallystick propose epoch`, and the other governors approve it"
                + " with `tallystick vote ID`.";
    }

    private static String requireHighestBlock() {
        return "Make sure that no node, running or not, has a later block than this one, and that no other node has its"
                + " key.";
    }

    private String declareLoss() {
        return "restart this node with the setting declare-loss=" + lossCode + " (in Java: LedgerBuilder.declareLoss),"
                + " as in `TALLYSTICK_DECLARE_LOSS=" + lossCode + " tallystick run`";
    }

    private String startOffline() {
        List<String> offline = names(isOnline.negate());
        return offline.isEmpty() ? "" : "First start or reconnect: " + String.join(", ", offline) + ". ";
    }

    private String allConnected() {
        return config.validators().size() > 1 && names(isOnline.negate()).isEmpty()
                ? "All validators are connected, and none has sent the missing blocks. "
                : "";
    }

    /** Names the connected validators that do not vote for another reason, such as a full disk. */
    private String awaitOthers() {
        List<String> awaited = names(i -> i != self && isOnline.test(i) && !isVoting.test(i) && !isSuspended.test(i));
        return awaited.isEmpty() ? "" : "Wait until these vote again: " + String.join(", ", awaited) + ". ";
    }

    private String otherOperators() {
        List<String> suspended = names(i -> i != self && isSuspended.test(i));
        return suspended.isEmpty()
                ? ""
                : " Also suspended: " + String.join(", ", suspended)
                        + ". Their operators get their own remedy from `tallystick status`.";
    }

    private boolean canVote(int validator) {
        return validator != self && isVoting.test(validator);
    }

    /** Operators paste this into a shell, so the key replaces a name that is not a plain, unique word. */
    private String validatorArguments() {
        List<String> all = names(any -> true);
        return config.validators().validators().stream()
                .map(validator -> SHELL_WORD.matcher(validator.name()).matches()
                                && Collections.frequency(all, validator.name()) == 1
                        ? validator.name()
                        : validator.key().toString())
                .collect(Collectors.joining(" "));
    }

    private List<String> names(IntPredicate which) {
        return IntStream.range(0, config.validators().size())
                .filter(which)
                .mapToObj(i -> config.validators().get(i).name())
                .toList();
    }
}
