package org.tallystick.cli.internal.governance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Preview;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.JarOptions;
import org.tallystick.cli.internal.command.LedgerSettings;
import org.tallystick.cli.internal.command.OptionalExtension;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Ids;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.poll.PollCommands;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.ConfigChanges;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.model.Validator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists open proposals and submits a governor's votes. */
@Command(name = "vote", description = "Show the open proposals, or approve one.")
public final class VoteCommand implements Remote {
    private static final String CONSENT_NOTE = """
        Your approval lets your node run this code. The release waits for all
        validators until its grace period ends; then a node without consent stalls.
        """;

    @CommandLine.Mixin
    private RunningNode.SigningOptions signing;

    @Option(names = "--retract", description = "Retract your approval or objection.")
    private boolean retract;

    @Option(names = "--oppose", description = "Vote against. A proposal runs only if more approve than oppose.")
    private boolean oppose;

    @Option(
            names = "--jar",
            paramLabel = "JAR",
            description = "Compare released code with your build; approve only the same. Repeatable.")
    private List<String> jars = new ArrayList<>(); // not paths, since the node needs no access to them

    @CommandLine.Mixin
    private JarOptions jarOptions;

    @CommandLine.ParentCommand
    private CommandContext program;

    @Parameters(arity = "0..1", paramLabel = "ID", converter = Ids.Normalizer.class, description = "The proposal id.")
    private String id;

    @Override
    public List<ContractCode> packageJars(CommandContext caller) throws IOException, InterruptedException {
        String[] command = id == null ? new String[] {"vote"} : new String[] {"vote", "--", id};
        List<LedgerSettings> onLedger = jars.isEmpty() ? List.of() : caller.ledgerSettings(command);
        return jarOptions.packageAll(jars.stream().map(caller::file).toList(), onLedger);
    }

    /** Returns the proposed code and the other contracts' code, which a jar may also contain. */
    @Override
    public List<Hash> sourcesOfSettings(RunningNode node) {
        List<Release> proposed = node.governance().open().stream()
                .filter(open ->
                        node.isAlive(open) && (id == null || open.id().toHex().equals(id)))
                .flatMap(open -> preview(node, open).releases().stream())
                .map(Preview.CodeReview::release)
                .toList();
        Map<String, Hash> others = LedgerSettings.latestCode(node);
        proposed.forEach(release -> others.remove(release.name()));
        return Stream.concat(proposed.stream().flatMap(release -> release.code().stream()), others.values().stream())
                .distinct()
                .toList();
    }

    @Override
    public Reply run(RunningNode node) {
        if (id == null && (retract || oppose)) {
            throw Exit.USAGE.because("give the id of the proposal; tallystick vote lists them");
        }
        GovernanceStatus status = node.governance();
        List<OpenProposal> alive = status.open().stream().filter(node::isAlive).toList();
        if (id == null) {
            return list(node, alive, status);
        }
        return retract || oppose ? cancel(node, alive) : approve(node, alive);
    }

    private Reply list(RunningNode node, List<OpenProposal> alive, GovernanceStatus status) {
        StringJoiner text = new StringJoiner("\n\n").setEmptyValue("There is no open proposal.");
        List<Object> proposals = new ArrayList<>();
        for (OpenProposal open : alive) {
            Preview preview = preview(node, open);
            String reason = SafeText.quote(open.proposal().reason());
            StringBuilder entry = new StringBuilder(node.describe(preview) + "\nReason: " + reason + "\n");
            Map<String, Object> json = json(open, preview);
            comparison(node, releasesIn(preview)).ifPresent(comparison -> {
                entry.append(comparison.describe()).append('\n');
                json.put("differencesFromJar", comparison.differences());
            });
            text.add(entry + consentNote(preview) + progress(node, open, status));
            proposals.add(json);
        }
        List<String> executed = executedWithoutConsent(node);
        String lateVotes = executed.stream()
                .map(proposal -> "\n\nThe release of " + versions(node.releasesOf(proposal))
                        + " has passed, but lacks this node's consent. To give it:\ntallystick vote " + proposal)
                .collect(Collectors.joining());
        return Reply.ok(text + lateVotes).with("proposals", proposals).with("executedWithoutConsent", executed);
    }

    /** Returns the ids of the executed proposals whose code this node may not run yet. */
    private static List<String> executedWithoutConsent(RunningNode node) {
        return VersionReport.withheldIn(node.ledger().health()).stream()
                .flatMap(code -> node.ledger().query(new RegistryContract.ProposalOfCode(code)).join().stream())
                .map(Hash::toHex)
                .distinct()
                .toList();
    }

    private static String versions(List<Release> releases) {
        return releases.stream()
                .map(release -> release.name() + " " + release.version())
                .collect(Collectors.joining(", "));
    }

    private static Map<String, Object> json(OpenProposal open, Preview preview) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", open.id());
        json.put("reason", open.proposal().reason());
        json.put("approvals", open.approvals());
        json.put("objections", open.objections());
        open.runsFrom().ifPresent(time -> json.put("runsFrom", time.toString()));
        json.put("preview", preview);
        json.put("releases", ReleasePlan.json(preview.releases()));
        return json;
    }

    private static String consentNote(Preview preview) {
        return preview.releases().stream()
                        .noneMatch(review -> review.release().code().isPresent())
                ? ""
                : CONSENT_NOTE;
    }

    private static List<Release> releasesIn(Preview preview) {
        return preview.releases().stream().map(Preview.CodeReview::release).toList();
    }

    private Optional<JarComparison> comparison(RunningNode node, List<Release> releases) {
        return jars.isEmpty()
                ? Optional.empty()
                : Optional.of(JarComparison.of(node.ledger().governance(), releases, program.packagedCode()));
    }

    private void requireApprovable(RunningNode node, Preview preview) {
        ReleasePlan.requireNoProblems(preview.releases(), "no vote was sent");
        if (OptionalExtension.BALLOT.isInstalled()) {
            PollCommands.requireCapacityForPolls(node.ledger(), preview, "no vote was sent");
        }
        requireSameCode(node, releasesIn(preview));
    }

    private void requireSameCode(RunningNode node, List<Release> releases) {
        List<String> differences =
                comparison(node, releases).map(JarComparison::differences).orElse(List.of());
        if (!differences.isEmpty()) {
            throw Exit.CONTRACTS.because("no vote was sent, as your jar does not have the same code:", differences);
        }
    }

    private Reply approve(RunningNode node, List<OpenProposal> alive) {
        for (OpenProposal open : alive) {
            if (open.id().toHex().equals(id)) {
                Preview preview = preview(node, open); // before the vote, which may execute the proposal
                requireApprovable(node, preview);
                AccountClient governor = signing.at(node);
                CallOutcome<Void> result = governor.callForOutcome(vote(open)).join();
                List<AccountId> approvals = new ArrayList<>(open.approvals());
                approvals.add(governor.id());
                return replyAfterVote(node, open.id(), preview, result, approvals);
            }
        }
        List<Release> released = node.releasesOf(id);
        if (released.isEmpty()) {
            throw Exit.REJECTED.because(noOpenProposal());
        }
        return approveLate(node, released);
    }

    /** Retracts or opposes a proposal and its copies, since any of them would make the change, even after it is withdrawn. */
    private Reply cancel(RunningNode node, List<OpenProposal> alive) {
        Optional<OpenProposal> named =
                alive.stream().filter(open -> open.id().toHex().equals(id)).findFirst();
        List<OpenProposal> equal = named.map(OpenProposal::proposal)
                .or(() -> node.submittedProposal(id))
                .map(node::openProposalsLike)
                .orElse(List.of());
        if (equal.isEmpty()) {
            throw Exit.REJECTED.because(noOpenProposal() + remainingApprovals(node, alive));
        }
        OpenProposal shown = named.filter(equal::contains).orElse(equal.get(0));
        Preview preview = preview(node, shown); // before the vote, which may withdraw the proposal
        AccountClient governor = signing.at(node);
        Map<Hash, CallOutcome<?>> results = new LinkedHashMap<>();
        Stream.concat(Stream.of(shown), equal.stream())
                .distinct()
                .forEach(open -> results.put(
                        open.id(), governor.callForOutcome(vote(open)).join()));
        List<AccountId> approvals = new ArrayList<>(shown.approvals());
        approvals.remove(governor.id());
        Reply reply = replyAfterVotes(node, results, preview, approvals);
        String note = named.isPresent()
                ? ""
                : "Proposal " + id + " is no longer open.\nThe vote applies to " + shown.id()
                        + ", which has the same calls.\n";
        return new Reply(reply.exit(), note + reply.text(), reply.json());
    }

    private String noOpenProposal() {
        return "this node knows no open proposal " + id + "; tallystick vote lists them";
    }

    /** Any of these may be a copy of a proposal that this node can no longer look up. */
    private String remainingApprovals(RunningNode node, List<OpenProposal> alive) {
        AccountId governor = signing.account(node);
        List<String> approved = alive.stream()
                .filter(open -> open.approvals().contains(governor))
                .map(open -> open.id().toHex())
                .toList();
        return approved.isEmpty() ? "" : ". You still approve " + String.join(", ", approved);
    }

    /** A node that has stalled for lack of consent accepts its own governor's approval of that code. */
    private Reply approveLate(RunningNode node, List<Release> released) {
        requireSameCode(node, released);
        List<Hash> withheld = VersionReport.withheldIn(node.ledger().health());
        boolean givesConsent = node.ledger().governance().ownGovernor().equals(Optional.of(signing.account(node)))
                && released.stream().flatMap(release -> release.code().stream()).anyMatch(withheld::contains);
        AccountClient governor = givesConsent ? signing.client(node) : signing.at(node);
        governor.callForOutcome(new GovernanceContract.Approve(governor.id(), Hash.fromHex(id)))
                .join()
                .resultOrThrow();
        return Reply.ok("It has already been executed. Your approval counts as consent to " + versions(released) + ".")
                .with("id", id)
                .with("executed", true);
    }

    private static Preview preview(RunningNode node, OpenProposal open) {
        return node.ledger()
                .governance()
                .preview(open.proposal(), Locale.ENGLISH)
                .join();
    }

    private Call<Void> vote(OpenProposal open) {
        if (retract && oppose) {
            throw Exit.USAGE.because("give either --retract or --oppose");
        } else if (oppose) {
            return new GovernanceContract.Oppose(open.proposer(), open.id());
        }
        return retract
                ? new GovernanceContract.Retract(open.proposer(), open.id())
                : new GovernanceContract.Approve(open.proposer(), open.id());
    }

    /**
     * Reports a proposal's status after the call that created it or voted on it; throws if that call failed.
     *
     * @param approvals those known when the call was sent, and its own
     */
    static Reply replyAfterVote(
            RunningNode node, Hash id, Preview preview, CallOutcome<?> result, List<AccountId> approvals) {
        result.resultOrThrow();
        boolean executed = result.events().contains(new GovernanceContract.Executed(id));
        GovernanceStatus status = node.governance();
        String state = executed ? "It has been executed." : progress(node, id, status);
        if (executed && !preview.releases().isEmpty()) {
            state +=
                    " It takes effect when all validators have announced it,\nor a quorum after the grace period; tallystick status shows that.";
        }
        return Reply.ok(node.describe(preview) + "\n" + consentAdvice(node, preview, approvals, status.governance())
                        + state)
                .with("id", id)
                .with("executed", executed)
                .with("preview", preview);
    }

    /** Like {@link #replyAfterVote}, for the same vote on equal proposals, by id. Reports each; throws if any call failed. */
    static Reply replyAfterVotes(
            RunningNode node, Map<Hash, CallOutcome<?>> results, Preview preview, List<AccountId> approvals) {
        results.values().forEach(CallOutcome::resultOrThrow);
        List<Hash> ids = List.copyOf(results.keySet());
        Reply first = replyAfterVote(node, ids.get(0), preview, results.get(ids.get(0)), approvals);
        GovernanceStatus status = node.governance();
        String copies = ids.stream()
                .skip(1)
                .map(copy -> "\n\nThe vote also applies to " + copy + ", which has the same calls.\n"
                        + progress(node, copy, status))
                .collect(Collectors.joining());
        return new Reply(first.exit(), first.text() + copies, first.json()).with("ids", ids);
    }

    /** Lists the validators that the release may wait for and the commands their operators can run, as newline-terminated lines. */
    private static String consentAdvice(
            RunningNode node, Preview preview, List<AccountId> approvals, Governance governance) {
        List<String> approving = approvals.stream()
                .flatMap(account -> governance.find(account).stream())
                .map(Governor::name)
                .toList();
        String silent = node.ledger().config().validators().validators().stream()
                .map(Validator::name)
                .filter(name -> !approving.contains(name))
                .sorted()
                .collect(Collectors.joining(", "));
        String commands = preview.releases().stream()
                .flatMap(review -> review.release().code().stream())
                .map(code -> "tallystick contract accept " + code + "\n")
                .collect(Collectors.joining());
        if (silent.isEmpty() || commands.isEmpty()) {
            return "";
        }
        return "Validators whose approval was not seen: " + silent + ".\n"
                + "A node without consent stalls after the grace period. Its governor can vote\n"
                + "even after the decision, or its operator types:\n" + commands;
    }

    private static String progress(RunningNode node, Hash id, GovernanceStatus status) {
        return status.open().stream()
                .filter(open -> open.id().equals(id))
                .findFirst()
                .map(open -> progress(node, open, status))
                .orElse("Proposal " + id + " is no longer open.");
    }

    /** The votes on an open proposal, and the command that a governor would run next. */
    private static String progress(RunningNode node, OpenProposal open, GovernanceStatus status) {
        Governance governance = status.governance();
        String opposed = open.objections().isEmpty() ? "" : "Opposed by " + names(open.objections(), governance) + ". ";
        String newcomers = ConfigChanges.incomingValidators(open.proposal().changes()).stream()
                .map(Validator::name)
                .collect(Collectors.joining(", "));
        String vote = node.commandAtAnyNode("vote ");
        String next;
        if (open.runsFrom().isEmpty()) {
            next = "To approve:\n" + vote;
        } else if (governance.delayMs() == 0 && !newcomers.isEmpty()) {
            next = "It waits for " + newcomers + " to catch up. To cancel it:\n" + vote + "--oppose ";
        } else if (governance.delayMs() > 0) {
            next = "It runs from " + open.runsFrom().get() + ". To cancel it:\n" + vote + "--oppose ";
        } else {
            next = "It waits for a height, or reverts:\n" + vote;
        }
        return "Approved by " + names(open.approvals(), governance) + "; " + governance.threshold() + " are needed. "
                + opposed + next + open.id();
    }

    private static String names(List<AccountId> accounts, Governance governance) {
        return accounts.stream()
                .flatMap(account -> governance.find(account).stream())
                .map(Governor::name)
                .collect(Collectors.joining(", "));
    }
}
