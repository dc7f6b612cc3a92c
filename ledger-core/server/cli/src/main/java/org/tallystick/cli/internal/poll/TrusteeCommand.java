package org.tallystick.cli.internal.poll;

import static org.tallystick.codec.JsonText.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Lets a governor review a poll and consent on behalf of its organisation, designating this node's account as the trustee
 * account.
 */
@Command(name = "trustee", description = "Show the unfinished polls, read one, or approve it as a trustee.")
final class TrusteeCommand implements Remote {
    @CommandLine.Mixin
    private RunningNode.SigningOptions signing;

    @Option(
            names = "--approve",
            paramLabel = "HASH",
            description = "Consent to the terms with this hash, which you have read.")
    private Hash approved;

    @Parameters(arity = "0..1", paramLabel = "POLL", description = "The poll's id.")
    private String poll;

    @Override
    public Reply run(RunningNode node) {
        Ledger ledger = node.ledger();
        Trustee trustee = ledger.service(Trustee.class)
                .orElseThrow(() -> Exit.USAGE.because("this node is not a trustee; set trustee=true, and restart it"));
        PollCommands.requireContract(node);
        if (poll == null && approved != null) {
            throw Exit.USAGE.because("give the id of the poll; tallystick poll trustee lists them");
        } else if (poll == null) {
            return list(ledger, trustee.warnings());
        }
        PollCommands.requirePoll(node, poll);
        Terms terms = ledger.query(new TermsOf(poll)).join();
        return approved == null ? show(node, terms) : approve(node, terms);
    }

    private static Reply list(Ledger ledger, List<String> warnings) {
        StringJoiner text = new StringJoiner("\n").setEmptyValue("There is no unfinished poll.");
        List<Object> polls = new ArrayList<>();
        for (Head head : PollCommands.unfinished(ledger)) {
            Terms terms = ledger.query(new TermsOf(head.poll())).join();
            text.add(head.poll() + " " + SafeText.quote(terms.name()) + ": " + describeStatus(ledger, head, terms));
            polls.add(object(
                    "poll", head.poll(), "phase", head.phase(), "withoutConsent", withoutConsent(ledger, terms)));
        }
        warnings.forEach(text::add);
        return Reply.of(warnings.isEmpty() ? Exit.OK : Exit.ATTENTION, text.toString())
                .with("polls", polls)
                .with("warnings", warnings);
    }

    /** The hash is computed locally from the displayed terms. */
    private Reply show(RunningNode node, Terms terms) {
        Ledger ledger = node.ledger();
        Head head = ledger.query(new HeadOf(poll)).join().orElseThrow();
        Hash hash = new Poll().hashOf(terms);
        String next = head.phase().isPreparing()
                ? "\nTo approve:\ntallystick poll trustee " + poll + " --approve " + hash
                : "";
        return Reply.ok(PollTermsText.of(terms) + "\n\n" + consents(node) + "Now: "
                        + describeStatus(ledger, head, terms) + "." + next)
                .with("poll", poll)
                .with("terms", hash)
                .with("phase", head.phase())
                .with("withoutConsent", withoutConsent(ledger, terms));
    }

    /** Lists the consents, each with the consenting account, because an office's consent depends on its role grant. */
    private String consents(RunningNode node) {
        Governance governance = node.governance().governance();
        AccountId own = node.settings().client(node.ledger()).id();
        StringBuilder lines = new StringBuilder();
        for (Seat seat : node.ledger().query(new SeatsOf(poll)).join()) {
            String decider =
                    governance.find(seat.decidedBy()).map(Governor::name).equals(Optional.of(seat.organisation()))
                            ? "its governor"
                            : "the account " + seat.decidedBy();
            String service = seat.service().equals(own) ? "this node" : "the account " + seat.service();
            lines.append(PollTermsText.nameOf(seat.organisation()) + " has consented by " + decider + ", for " + service
                    + ".\n");
        }
        return lines.toString();
    }

    private Reply approve(RunningNode node, Terms terms) {
        if (!new Poll().hashOf(terms).equals(approved)) {
            throw Exit.REJECTED.because(
                    "nothing was sent, as the poll has other terms; read them with tallystick poll trustee " + poll);
        }
        AccountClient signer = signing.at(node);
        String organisation = node.governance()
                .governance()
                .find(signer.id())
                .map(Governor::name)
                .filter(terms.trustees()::contains)
                .orElseThrow(() ->
                        Exit.REJECTED.because("nothing was sent, as only the governor of one of the trustees consents: "
                                + PollTermsText.namesOf(terms.trustees())));
        AccountId service = node.settings().client(node.ledger()).id();
        if (!service.equals(signer.id())
                && !organisationOf(service, node.ledger()).equals(Optional.of(organisation))) {
            throw Exit.REJECTED.because("nothing was sent, as this node's account " + service + " is not admitted to "
                    + PollTermsText.nameOf(organisation));
        }
        signer.callForOutcome(new Consent(poll, approved, organisation, service))
                .join()
                .resultOrThrow();
        return Reply.ok(PollTermsText.nameOf(organisation) + " is a trustee of " + poll
                        + ". This node does the rest; keep it running until the result.")
                .with("poll", poll)
                .with("organisation", organisation);
    }

    private static Optional<String> organisationOf(AccountId account, Ledger ledger) {
        return ledger.genesis().lists(MembersContract.ID)
                ? ledger.query(new MembersContract.OrganisationOf(account)).join()
                : Optional.empty();
    }

    private static List<String> withoutConsent(Ledger ledger, Terms terms) {
        List<String> missing = new ArrayList<>(terms.trustees());
        ledger.query(new SeatsOf(terms.poll())).join().forEach(seat -> missing.remove(seat.organisation()));
        return missing;
    }

    /** Returns the trustees that have yet to finish the first incomplete step of the current attempt. */
    private static List<String> awaited(Ledger ledger, Head head, Terms terms) {
        for (Step step : List.of(Step.CERTIFICATE, Step.PROMISE, Step.POLYNOMIAL, Step.VERIFICATION_KEY)) {
            List<String> silent = new ArrayList<>(terms.trustees());
            ledger.query(new MessagesOf(head.poll(), head.attempt(), step))
                    .join()
                    .forEach(message -> silent.remove(terms.trustees().get(message.trustee() - 1)));
            if (!silent.isEmpty()) {
                return silent;
            }
        }
        return List.of();
    }

    private static String describeStatus(Ledger ledger, Head head, Terms terms) {
        return switch (head.phase()) {
            case PROPOSED -> "waits for the consent of " + PollTermsText.namesOf(withoutConsent(ledger, terms));
            case CEREMONY ->
                "the trustees make the key; attempt " + head.attempt() + " of " + TrusteeRecords.MAX_ATTEMPTS
                        + " waits for " + PollTermsText.namesOf(awaited(ledger, head, terms));
            case KEYED -> "has its key, and " + head.listed() + " credentials so far";
            default -> head.phase() + ", with " + head.turnout() + " ballots";
        };
    }
}
