package org.tallystick.node.cli;

import static org.tallystick.internal.codec.JsonText.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.Trustee;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.HeadOf;
import org.tallystick.contracts.poll.PollRecords.Terms;
import org.tallystick.contracts.poll.PollRecords.TermsOf;
import org.tallystick.contracts.poll.PollRecords.Unfinished;
import org.tallystick.contracts.poll.TrusteeRecords.Consent;
import org.tallystick.contracts.poll.TrusteeRecords.SeatsOf;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.node.cli.Tallystick.Remote;
import org.tallystick.node.cli.Tallystick.Reply;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a governor read a poll, and consent for its organisation. The consent names this node's account as the trustee's. */
@Command(name = "trustee", description = "Show the unfinished polls, read one, or approve it as a trustee.")
final class TrusteeCommand implements Remote {
    @CommandLine.Mixin
    private RunningNode.Signing signing;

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
                .orElseThrow(() -> Exit.USAGE.because("this node is no trustee; set trustee=true, and restart it"));
        if (!ledger.state().schemas().containsKey(new Poll().id().name())) {
            throw Exit.CONTRACTS.because(
                    "this ledger has no polls; a governor adds them with tallystick propose polls");
        } else if (poll == null && approved != null) {
            throw Exit.USAGE.because("give the id of the poll; tallystick trustee lists them");
        } else if (poll == null) {
            return list(ledger, trustee.warnings());
        }
        Terms terms = ledger.query(new TermsOf(poll)).join();
        return approved == null ? show(ledger, terms) : approve(node, terms);
    }

    private static Reply list(Ledger ledger, List<String> warnings) {
        StringJoiner text = new StringJoiner("\n").setEmptyValue("There is no unfinished poll.");
        List<Object> polls = new ArrayList<>();
        List<Head> page;
        String after = "";
        do {
            page = ledger.query(new Unfinished(after)).join();
            for (Head head : page) {
                after = head.poll();
                Terms terms = ledger.query(new TermsOf(after)).join();
                List<String> missing = withoutConsent(ledger, terms);
                text.add(after + " " + SafeText.quote(terms.name()) + ": " + standing(head, missing));
                polls.add(object("poll", after, "phase", head.phase(), "withoutConsent", missing));
            }
        } while (page.size() == Poll.MAX_PAGE);
        warnings.forEach(text::add);
        return Reply.of(warnings.isEmpty() ? Exit.OK : Exit.ATTENTION, text.toString())
                .with("polls", polls)
                .with("warnings", warnings);
    }

    /** The hash is computed here, from the terms that are shown. */
    private Reply show(Ledger ledger, Terms terms) {
        Head head = ledger.query(new HeadOf(poll)).join().orElseThrow();
        Hash hash = new Poll().hashOf(terms);
        List<String> missing = withoutConsent(ledger, terms);
        String next =
                head.phase().isPreparing() ? "\nTo approve:\ntallystick trustee " + poll + " --approve " + hash : "";
        return Reply.ok(PollTermsText.of(terms) + "\n\nNow: " + standing(head, missing) + "." + next)
                .with("poll", poll)
                .with("terms", hash)
                .with("phase", head.phase())
                .with("withoutConsent", missing);
    }

    private Reply approve(RunningNode node, Terms terms) {
        if (!new Poll().hashOf(terms).equals(approved)) {
            throw Exit.REJECTED.because(
                    "nothing was sent, as the poll has other terms; read them with tallystick trustee " + poll);
        }
        AccountClient signer = signing.at(node);
        String organisation = node.governance()
                .governance()
                .find(signer.id())
                .map(Governor::name)
                .filter(terms.trustees()::contains)
                .orElseThrow(() ->
                        Exit.REJECTED.because("nothing was sent, as only the governor of one of the trustees consents: "
                                + SafeText.line(String.join(", ", terms.trustees()))));
        AccountId service = node.settings().client(node.ledger()).id();
        if (!service.equals(signer.id())
                && !organisationOf(service, node.ledger()).equals(Optional.of(organisation))) {
            throw Exit.REJECTED.because("nothing was sent, as this node's account " + service + " is not admitted to "
                    + SafeText.line(organisation));
        }
        signer.call(new Consent(poll, approved, organisation, service)).join().resultOrThrow();
        return Reply.ok(SafeText.line(organisation) + " is a trustee of " + poll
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

    private static String standing(Head head, List<String> withoutConsent) {
        return switch (head.phase()) {
            case PROPOSED -> "waits for the consent of " + SafeText.line(String.join(", ", withoutConsent));
            case CEREMONY -> "the trustees make the key, attempt " + head.attempt() + " of " + Poll.MAX_ATTEMPTS;
            case KEYED -> "has its key, and " + head.listed() + " credentials so far";
            default -> head.phase() + ", with " + head.turnout() + " ballots";
        };
    }
}
