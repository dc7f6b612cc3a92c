package org.tallystick.node.cli;

import org.tallystick.contract.EncodedCall;
import java.nio.file.Path;
import org.tallystick.model.ContractCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Preview;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.model.Validator;
import org.tallystick.node.cli.Tallystick.Remote;
import org.tallystick.node.cli.Tallystick.Reply;
import org.tallystick.schema.ContractSchema;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code propose} and {@code vote}, with which a governor takes part in decisions. */
final class GovernanceCommands {
    private GovernanceCommands() {}

    @Command(
            name = "propose",
            description = "Propose changes, all or none; they replace your open proposal.",
            footerHeading = "%nChanges:%n",
            footer = {
                "  call CONTRACT NAME FIELD=VALUE...  any call, made by the governors",
                "  release JAR                        its contracts that have changed",
                "  admit CARD                         an organisation's node and account",
                "  add CARD                           a validator, once it is admitted",
                "  replace VALIDATOR CARD             a validator by another, likewise",
                "  remove VALIDATOR                   a validator",
                "  add-governor CARD                  a governor, with its recovery key",
                "  replace-governor NAME CARD         a governor, or its recovery key",
                "  remove-governor NAME               a governor",
                "  thresholds DECIDE RECOVER          how many governors are needed",
                "  delay TIME                         of decisions, such as 0s, 90m or 48h",
                "  epoch                              a new epoch, so a restored node votes"
            })
    static final class ProposeCalls implements Remote {
        private static final Duration VALIDITY = Duration.ofDays(30);
        private static final String ADMIT_ON_PURPOSE = "move it on purpose with propose call members";
        private static final String SEAT_ON_PURPOSE = "give it a seat of this name with propose call governance";

        @CommandLine.Mixin
        private RunningNode.Signing signing;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Stands on the ledger for good.")
        private String reason = "";

        @Option(names = "--dry-run", description = "Only show what it would change.")
        private boolean dryRun;

        @Option(
                names = "--height",
                paramLabel = "BLOCK",
                description = "The first block of released code. Default: as soon as possible.")
        private long height;

        @CommandLine.Mixin
        private JarOptions jarOptions;

        @CommandLine.ParentCommand
        private Tallystick program;

        @Parameters(
                arity = "1..*",
                paramLabel = "CHANGE",
                description = "One of those below, or several with + between them.")
        private List<String> changes;

        @Override
        public List<ContractCode> packageJars(Tallystick caller) throws IOException {
            List<Path> jars = ContractCommands.splitAtPlus(changes).stream()
                    .filter(ProposeCalls::isRelease)
                    .map(words -> caller.file(words.get(1)))
                    .toList();
            if (height < 0 || (height > 0 && jars.isEmpty())) {
                throw Exit.USAGE.because("--height is the number of a block, and goes with release JAR");
            }
            return jarOptions.packageAll(jars);
        }

        private static boolean isRelease(List<String> words) {
            return words.size() == 2 && words.get(0).equals("release");
        }

        @Override
        public Reply run(RunningNode node) throws Exception {
            List<EncodedCall> others = new ArrayList<>();
            for (List<String> words : ContractCommands.splitAtPlus(changes)) {
                if (!isRelease(words)) {
                    others.addAll(calls(node, words));
                }
            }
            ReleasePlan plan = ReleasePlan.of(node, program.packagedCode());
            Reply reply;
            if (others.isEmpty() && plan.changed().isEmpty()) {
                reply = Reply.ok("Nothing was proposed.");
            } else {
                reply = dryRun ? show(node, others, plan) : propose(node, others, plan);
            }
            return new Reply(reply.exit(), plan.unchangedInWords() + reply.text(), reply.json())
                    .with("releases", ReleasePlan.json(plan.reviews()))
                    .with("unchanged", plan.unchangedAsJson());
        }

        /** Nothing is uploaded, so the releases are reviewed apart from the other calls. */
        private Reply show(RunningNode node, List<EncodedCall> others, ReleasePlan plan) {
            if (others.isEmpty()) {
                return Reply.ok(plan.changedInWords());
            }
            Preview preview = previewOrThrow(node, others);
            return Reply.ok(preview + "\n" + plan.changedInWords()).with("preview", preview);
        }

        private Reply propose(RunningNode node, List<EncodedCall> others, ReleasePlan plan) {
            List<EncodedCall> calls = new ArrayList<>(others);
            if (!plan.changed().isEmpty()) {
                if (!others.isEmpty()) {
                    previewOrThrow(node, others); // before anything is uploaded
                }
                calls.addAll(encoded(node, plan.upload(node.ledger().governance(), signing.at(node), height)));
            }
            Preview preview = previewOrThrow(node, calls);
            CallResult<Hash> result = signing.at(node)
                    .call(new GovernanceContract.Propose(preview.proposal()))
                    .join();
            return replyAfterVote(node, result.resultOrThrow(), preview, result);
        }

        private Preview previewOrThrow(RunningNode node, List<EncodedCall> calls) {
            Ledger ledger = node.ledger();
            Proposal proposal = Proposal.of(ledger.config().epoch(), ledger.now().plus(VALIDITY), calls).because(reason);
            Preview preview = ledger.governance().preview(proposal, Locale.ENGLISH).join();
            if (preview.obstacle().isPresent()) {
                throw Exit.REJECTED.because(
                        "it would revert: " + preview.obstacle().get());
            }
            return preview;
        }

        /** The calls of one change. A call is encoded by the schema on the ledger, as the node has no classes for it. */
        private List<EncodedCall> calls(RunningNode node, List<String> words) throws Exception {
            if (words.get(0).equals("call")) {
                ContractCommands.Typed call =
                        ContractCommands.Typed.of(node, words.subList(1, words.size()), ContractSchema::calls);
                return List.of(new EncodedCall(call.contract().name(), call.encoded()));
            }
            return encoded(node, builtInCalls(node, words));
        }

        private static List<EncodedCall> encoded(RunningNode node, List<? extends Call<?>> calls) {
            return calls.stream()
                    .map(call -> EncodedCall.of(node.ledger().state().codec(call.getClass()), call))
                    .toList();
        }

        private List<Call<?>> builtInCalls(RunningNode node, List<String> words) throws IOException {
            Ledger ledger = node.ledger();
            String changeAndArgumentCount = words.get(0) + " " + (words.size() - 1);
            return switch (changeAndArgumentCount) {
                case "admit 1" -> admission(ledger, card(words));
                case "add 1" -> List.of(new Change.AddValidator(validatorOf(card(words), ledger)));
                case "replace 2" ->
                    List.of(new Change.ReplaceValidator(
                            node.validator(words.get(1)).key(), validatorOf(card(words), ledger)));
                case "remove 1" ->
                    List.of(new Change.RemoveValidator(
                            node.validator(words.get(1)).key()));
                case "add-governor 1" -> List.of(new Change.AddGovernor(governorOf(card(words), ledger)));
                case "replace-governor 2" ->
                    List.of(new Change.ReplaceGovernor(
                            node.governor(words.get(1)).account(), governorOf(card(words), ledger)));
                case "remove-governor 1" ->
                    List.of(new Change.RemoveGovernor(
                            node.governor(words.get(1)).account()));
                case "thresholds 2" -> List.of(new Change.SetThresholds(count(words.get(1)), count(words.get(2))));
                case "delay 1" -> List.of(new Change.SetDelay(time(words.get(1)).toMillis()));
                // Every change ends the epoch, even one that sets the parameters that are in force.
                case "epoch 0" ->
                    List.of(new Change.SetParameters(ledger.config().parameters()));
                default -> throw Exit.USAGE.because("there is no such change; see tallystick propose --help");
            };
        }

        /** A newcomer writes its own card, and the governors' admission would take any key from its organisation. */
        private static List<Call<?>> admission(Ledger ledger, MemberCard card) {
            String name = card.validator().name();
            NodeId node = card.validator().node();
            AccountId account = card.governor().account();
            requireNoOtherOwner("node", ownerOf(node, ledger), name, ADMIT_ON_PURPOSE);
            requireNoOtherOwner("account", ownerOf(account, ledger), name, ADMIT_ON_PURPOSE);
            return List.of(
                    new MembersContract.AdmitOrganisation(name),
                    new MembersContract.AdmitNode(name, node),
                    new MembersContract.AdmitAccount(name, account));
        }

        /** The governors see the card's name, so a member must not get a further seat under another one. */
        private static Validator validatorOf(MemberCard card, Ledger ledger) {
            Validator validator = card.validator();
            requireNoOtherOwner("node", named(ownerOf(validator.node(), ledger)), validator.name(), SEAT_ON_PURPOSE);
            return validator;
        }

        /** As {@link #validatorOf}, for the seat of a governor. */
        private static Governor governorOf(MemberCard card, Ledger ledger) {
            Governor governor = card.governor();
            requireNoOtherOwner(
                    "account", named(ownerOf(governor.account(), ledger)), governor.name(), SEAT_ON_PURPOSE);
            return governor;
        }

        /** Observers and further governors of the genesis share an organisation without a name, which no seat can bear. */
        private static Optional<String> named(Optional<String> organisation) {
            return organisation.filter(name -> !name.isEmpty());
        }

        private static Optional<String> ownerOf(NodeId node, Ledger ledger) {
            return ledger.genesis().lists(MembersContract.ID)
                    ? ledger.query(new MembersContract.AllMembers()).join().organisationOf(node)
                    : Optional.empty();
        }

        private static Optional<String> ownerOf(AccountId account, Ledger ledger) {
            return ledger.genesis().lists(MembersContract.ID)
                    ? ledger.query(new MembersContract.OrganisationOf(account)).join()
                    : Optional.empty();
        }

        private static void requireNoOtherOwner(String what, Optional<String> owner, String name, String remedy) {
            if (owner.isPresent() && !owner.get().equals(name)) {
                throw Exit.REJECTED.because("the card's " + what + " belongs to " + SafeText.quote(owner.get())
                        + "; ask for another card, or " + remedy);
            }
        }

        private static int count(String word) {
            if (!word.matches("[0-9]{1,3}")) {
                throw Exit.USAGE.because("a threshold is a number of governors, such as 3");
            }
            return Integer.parseInt(word);
        }

        private static Duration time(String word) {
            if (!word.matches("[0-9]{1,9}[smh]")) {
                throw Exit.USAGE.because("a delay is a number of seconds, minutes or hours, such as 0s, 90m or 48h");
            }
            return Duration.parse("PT" + word);
        }

        /** Reads the card that the last word names. */
        private MemberCard card(List<String> words) throws IOException {
            return MemberCard.read(program.file(words.get(words.size() - 1)));
        }
    }

    /** Says where a proposal stands after a call that has made it or voted on it; throws if that call failed. */
    private static Reply replyAfterVote(RunningNode node, Hash id, Preview preview, CallResult<?> result) {
        result.resultOrThrow();
        boolean executed = result.events().contains(new GovernanceContract.Executed(id));
        GovernanceStatus status = node.governance();
        String state = executed
                ? "It has been carried out."
                : status.open().stream()
                        .filter(open -> open.id().equals(id))
                        .findFirst()
                        .map(open -> progress(open, status))
                        .orElse("It is no longer open.");
        if (executed && !preview.releases().isEmpty()) {
            state += " It comes into force when a quorum of validators has\nannounced it; tallystick status shows that.";
        }
        return Reply.ok(preview + "\n" + state)
                .with("id", id)
                .with("executed", executed)
                .with("preview", preview);
    }

    /** The votes on an open proposal, and the command that a governor would run next. */
    private static String progress(OpenProposal open, GovernanceStatus status) {
        Governance governance = status.governance();
        String opposed = open.objections().isEmpty() ? "" : "Opposed by " + names(open.objections(), governance) + ". ";
        String next;
        if (open.runsFrom().isEmpty()) {
            next = "To approve:\ntallystick vote ";
        } else if (governance.delayMs() > 0) {
            next = "It runs from " + open.runsFrom().get() + ". To call it off:\ntallystick vote --oppose ";
        } else {
            next = "It waits for a new validator or a height, or reverts:\ntallystick vote ";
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

    @Command(name = "vote", description = "Show the open proposals, or approve one.")
    static final class CastVote implements Remote {
        @CommandLine.Mixin
        private RunningNode.Signing signing;

        @Option(names = "--retract", description = "Take your approval or objection back.")
        private boolean retract;

        @Option(names = "--oppose", description = "Object. A proposal runs only if more approve than object.")
        private boolean oppose;

        @Option(
                names = "--jar",
                paramLabel = "JAR",
                description = "Compare released code with your build; approve only the same. Repeatable.")
        private List<String> jars = new ArrayList<>(); // not paths, since the node need not see them

        @CommandLine.Mixin
        private JarOptions jarOptions;

        @CommandLine.ParentCommand
        private Tallystick program;

        @Parameters(arity = "0..1", paramLabel = "ID", description = "Of the proposal.")
        private String id;

        @Override
        public List<ContractCode> packageJars(Tallystick caller) throws IOException {
            return jarOptions.packageAll(jars.stream().map(caller::file).toList());
        }

        @Override
        public Reply run(RunningNode node) {
            if (id == null && (retract || oppose)) {
                throw Exit.USAGE.because("give the id of the proposal; tallystick vote lists them");
            }
            GovernanceStatus status = node.governance();
            List<OpenProposal> alive =
                    status.open().stream().filter(node::isAlive).toList();
            return id == null ? list(node, alive, status) : cast(node, alive);
        }

        private Reply list(RunningNode node, List<OpenProposal> alive, GovernanceStatus status) {
            StringJoiner text = new StringJoiner("\n\n").setEmptyValue("There is no open proposal.");
            List<Object> proposals = new ArrayList<>();
            for (OpenProposal open : alive) {
                Preview preview = preview(node, open);
                String reason = SafeText.quote(open.proposal().reason());
                StringBuilder entry = new StringBuilder(preview + "\nReason: " + reason + "\n");
                Map<String, Object> json = json(open, preview);
                comparison(node, preview).ifPresent(comparison -> {
                    entry.append(comparison.inWords()).append('\n');
                    json.put("differencesFromJar", comparison.differences());
                });
                text.add(entry + consentNote(preview) + progress(open, status));
                proposals.add(json);
            }
            return Reply.ok(text.toString()).with("proposals", proposals);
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
            return preview.releases().stream().noneMatch(review -> review.release().code().isPresent())
                    ? ""
                    : "Your approval lets your node run this code. A node without consent stops at the\n"
                            + "code's first block, until its operator types tallystick accept with the hash.\n";
        }

        private Optional<JarComparison> comparison(RunningNode node, Preview preview) {
            return jars.isEmpty()
                    ? Optional.empty()
                    : Optional.of(JarComparison.of(node.ledger().governance(), preview, program.packagedCode()));
        }

        private void requireFitToApprove(RunningNode node, Preview preview) {
            ReleasePlan.requireNoProblems(preview.releases(), "no vote was sent");
            List<String> differences =
                    comparison(node, preview).map(JarComparison::differences).orElse(List.of());
            if (!differences.isEmpty()) {
                throw Exit.CONTRACTS.because("no vote was sent, as your jar does not have the same code:", differences);
            }
        }

        private Reply cast(RunningNode node, List<OpenProposal> alive) {
            for (OpenProposal open : alive) {
                if (open.id().toHex().equals(id)) {
                    Preview preview = preview(node, open); // before the vote, which may carry the proposal out
                    if (!retract && !oppose) {
                        requireFitToApprove(node, preview);
                    }
                    CallResult<Void> result = signing.at(node).call(vote(open)).join();
                    return replyAfterVote(node, open.id(), preview, result);
                }
            }
            throw Exit.REJECTED.because("this node knows no open proposal " + id + "; tallystick vote lists them."
                    + " If a release has passed without you, see tallystick status");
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
    }
}
