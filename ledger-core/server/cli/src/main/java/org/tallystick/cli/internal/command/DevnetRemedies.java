package org.tallystick.cli.internal.command;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.node.Setting;

/**
 * Rewrites the commands in the remedies of a devnet's node as they are typed in the devnet's directory.
 *
 * @param self the name of the node
 */
public record DevnetRemedies(String self) implements LedgerService {
    /** Matches a quoted command, with an optional loss code (group 1) and its arguments (group 2). */
    private static final Pattern COMMAND =
            Pattern.compile("`(?:" + Setting.DECLARE_LOSS.variable() + "=(\\S+) )?tallystick ([^`]+)`");

    /** The findings about this node whose remedies have commands for other nodes, except for the start. */
    private static final Set<Cause> FOR_OTHERS = Set.of(Cause.NO_QUORUM, Cause.NOT_ADMITTED, Cause.SUSPENDED);

    /** Stands for a node that the user selects. */
    static final String ANY_NODE = "NODE";

    @Override
    public String remedy(Health.Finding finding) {
        List<String> missing = finding.cause() == Cause.NO_QUORUM ? othersMissingIn(finding) : List.of();
        if (!missing.isEmpty()) {
            return "Start the missing validators with `" + DevnetLocator.command("start", missing)
                    + "`. For one that is already running, `"
                    + DevnetLocator.commandAt(missing.size() == 1 ? missing.get(0) : ANY_NODE, "status")
                    + "` prints the remedy.";
        }
        String subject = finding.peer()
                .map(peer -> DevnetLocator.isNodeName(peer) ? peer : ANY_NODE)
                .orElse(self);
        String target = finding.peer().isEmpty() && FOR_OTHERS.contains(finding.cause()) ? ANY_NODE : subject;
        return COMMAND.matcher(finding.remedy()).replaceAll(command -> {
            String lossOption =
                    command.group(1) == null ? "" : " " + DevnetLocator.DECLARE_LOSS + "=" + command.group(1);
            String typed = command.group(2).equals("run")
                    ? DevnetLocator.command("start", List.of(subject)) + lossOption
                    : DevnetLocator.commandAt(target, command.group(2));
            return Matcher.quoteReplacement("`" + typed + "`");
        });
    }

    private List<String> othersMissingIn(Health.Finding noQuorum) {
        return Stream.of(noQuorum.details().getOrDefault("validators", "").split(", "))
                .filter(name -> DevnetLocator.isNodeName(name) && !name.equals(self))
                .sorted()
                .toList();
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public void close() {}
}
