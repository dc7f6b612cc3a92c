package org.tallystick.examples.municipality.polls;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Notification;
import org.tallystick.application.Notification.Text;
import org.tallystick.application.Operation;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintService;
import org.tallystick.ballot.contract.PollRecords.CancelCredential;
import org.tallystick.ballot.contract.PollRecords.CancellationOf;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.examples.municipality.polls.RollFile.RollEntry;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.examples.municipality.register.RegisteredAddress;
import org.tallystick.examples.municipality.register.RegisteredPerson;
import org.tallystick.examples.municipality.register.RegisteredPerson.RecordStatus;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;

/**
 * The background task that sends an open poll's letters through the print service, and executes approved cancellations. Each
 * letter goes to the address that the population register has at that moment. Every step can be repeated after a crash.
 *
 * <p>Invariant: nothing that an officer can observe depends on whether a voter has voted. Each cancellation cancels one unused
 * credential and sends one letter of the same size.
 */
record PollPost(PollStore store, PopulationRegister register) {
    /** After a long outage, a code stays valid if less than this is left for its replacement to arrive. */
    static final Duration MIN_DELIVERY_TIME = Duration.ofDays(2);

    private static final Notification REPLACED = Notification.of(
            "resident",
            new Text(
                    "A new voting letter is on its way",
                    "We were told that your voting letter is lost, stolen or misdelivered. A new letter comes by post;"
                            + " use only that one. If you did not report this, contact the municipality."),
            new Text(
                    "Er is een nieuwe stembrief onderweg",
                    "Bij ons is gemeld dat uw stembrief kwijt, gestolen of verkeerd bezorgd is. U krijgt een nieuwe brief per"
                            + " post; gebruik alleen die. Hebt u dit niet gemeld? Neem dan contact op met de gemeente."));

    /** Returns the lines of the envelope; empty if the register has no current name and address. */
    static Optional<List<String>> recipientOf(RegisteredPerson person) {
        Optional<RegisteredAddress> current = person.address().filter(any -> person.status() == RecordStatus.CURRENT);
        return person.addressee()
                .flatMap(name -> current.map(address -> List.of(
                        name, address.street() + " " + address.number(), address.postcode() + " " + address.place())));
    }

    /** Sends one batch or executes one cancellation for each open poll. */
    void send(Clerk clerk) {
        Clerk.forEach(
                store.seeds().polls(),
                poll -> store.head(poll)
                        .filter(head -> head.phase() == Phase.OPEN)
                        .ifPresent(head -> advance(head, clerk)));
    }

    private void advance(Head head, Clerk clerk) {
        Terms terms = store.terms(head.poll());
        Hash id = PollStore.mailingId(head.poll());
        Optional<Version<PollMailing>> stored = store.kit().dossiers().find(id, PollMailing.class);
        PollMailing before = stored.map(Version::value).orElseGet(() -> PollMailing.none(head.poll()));
        PollMailing after;
        if (before.voters() < terms.credentials().voters()) {
            after = sendBatch(terms, before, clerk);
        } else if (before.cancellations() < head.interventions().approved()) {
            cancel(terms, head, before.cancellations() + 1, clerk);
            after = new PollMailing(head.poll(), before.voters(), before.letters(), before.cancellations() + 1);
        } else {
            return;
        }
        clerk.file(stored.map(version -> version.revise(after)).orElseGet(() -> Edit.create(id, after)));
    }

    private PollMailing sendBatch(Terms terms, PollMailing before, Clerk clerk) {
        PollCodes codes = listedCodes(terms);
        List<RollEntry> all = codes.roll().voters();
        List<RollEntry> batch =
                all.subList(before.voters(), Math.min(all.size(), before.voters() + PrintService.MAX_LETTERS));
        Map<String, RegisteredPerson> persons = register.persons(
                batch.stream().map(RollEntry::bsn).toList(),
                PersonField.MUNICIPALITY,
                PersonField.ADDRESSEE,
                PersonField.ADDRESS);
        VotingLetter values = valuesOf(terms, /* isReplacement= */ false);
        List<PostalLetter> letters = new ArrayList<>();
        for (RollEntry voter : batch) {
            Optional.ofNullable(persons.get(voter.bsn()))
                    .filter(RegisteredPerson::isResident)
                    .flatMap(PollPost::recipientOf)
                    .ifPresent(recipient -> letters.add(letter(values, recipient, codes.codeOf(voter))));
        }
        store.kit().printService().send(clerk, "poll " + terms.poll() + " from " + before.voters(), letters);
        return new PollMailing(terms.poll(), before.voters() + batch.size(), before.letters() + letters.size(), 0);
    }

    /**
     * Cancels the voter's code if it is unused, and she has died or can get a replacement. Otherwise cancels this cancellation's
     * spare code, and her own stays as it is. The ground in the order decides nothing, so no officer can exclude a living voter.
     */
    private void cancel(Terms terms, Head head, int number, Clerk clerk) {
        Kit kit = store.kit();
        String poll = terms.poll();
        PollCodes codes = listedCodes(terms);
        Optional<RollEntry> voter = codes.roll().voter(pseudonymIn(poll, number));
        Optional<RegisteredPerson> person =
                voter.flatMap(found -> register.person(found.bsn(), PersonField.ADDRESSEE, PersonField.ADDRESS));
        Optional<List<String>> recipient = person.flatMap(PollPost::recipientOf);
        if (number > head.interventions().cancelled()) {
            kit.printService().requireConfigured();
            boolean hasDied = person.map(RegisteredPerson::status).equals(Optional.of(RecordStatus.DECEASED));
            boolean isInTime = kit.now().plus(MIN_DELIVERY_TIME).isBefore(kit.query(new DeadlineOf(poll, kit.now())));
            String target = voter.filter(any -> hasDied || (recipient.isPresent() && isInTime))
                    .map(found -> currentCode(poll, codes, found, number))
                    .filter(code -> rowOf(poll, codes, code).vote().isEmpty())
                    .orElseGet(() -> codes.spare(number));
            clerk.call(new CancelCredential(poll, number, codes.credentialOf(target)));
        }
        if (recipient.isPresent()) {
            String event = "poll " + poll + " cancellation " + number;
            String code = currentCode(poll, codes, voter.orElseThrow(), number);
            kit.printService()
                    .send(
                            clerk,
                            event,
                            List.of(letter(valuesOf(terms, /* isReplacement= */ true), recipient.get(), code)));
            kit.notifications()
                    .send(clerk, kit.residents().pseudonymOf(voter.orElseThrow().bsn()), event, REPLACED);
        }
    }

    /** Returns the first that is not cancelled of her original code and the spares of her cancellations up to a number. */
    private String currentCode(String poll, PollCodes codes, RollEntry voter, int upTo) {
        Hash pseudonym = codes.roll().pseudonymOf(voter);
        Stream<String> spares = IntStream.rangeClosed(1, upTo)
                .filter(number -> pseudonymIn(poll, number).equals(pseudonym))
                .mapToObj(codes::spare);
        return Stream.concat(Stream.of(codes.codeOf(voter)), spares)
                .filter(code -> rowOf(poll, codes, code).cancelled().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private Hash pseudonymIn(String poll, int cancellation) {
        return store.kit()
                .query(new CancellationOf(poll, cancellation))
                .orElseThrow()
                .voter();
    }

    /** A poll that was proposed again on another server, or without the seed volume, has had two seeds. */
    private PollCodes listedCodes(Terms terms) {
        PollCodes codes = store.codes(terms.poll());
        rowOf(terms.poll(), codes, codes.spare(1));
        return codes;
    }

    private Voter rowOf(String poll, PollCodes codes, String code) {
        return store.kit()
                .query(new VoterOf(poll, codes.credentialOf(code)))
                .orElseThrow(() -> Operation.rejection("NoPollCodes"));
    }

    private VotingLetter valuesOf(Terms terms, boolean isReplacement) {
        Ledger ledger = store.kit().ledger();
        List<Hash> recoveries = new ArrayList<>();
        for (EpochTransition step :
                ledger.prove(new HeadOf(terms.poll())).join().resultOrThrow().steps()) {
            if (RecoveryCertificate.isRecoveryBlock(step.last())) {
                recoveries.add(recoveryIn(step).statement().id(ledger.chainId()));
            }
        }
        return new VotingLetter(
                terms.poll(), terms.name(), terms.opens(), terms.closes(), ledger.chainId(), recoveries, isReplacement);
    }

    private static RecoveryCertificate recoveryIn(EpochTransition step) {
        try {
            return RecoveryCertificate.decode(step.certificate());
        } catch (MalformedException e) {
            throw new IllegalStateException("the node's own proof has a malformed recovery", e);
        }
    }

    private static PostalLetter letter(VotingLetter values, List<String> recipient, String code) {
        return PostalLetter.of(VotingLetter.TEMPLATE, recipient, values).withCode(code);
    }
}
