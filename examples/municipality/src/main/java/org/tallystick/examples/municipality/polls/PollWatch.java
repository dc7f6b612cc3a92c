package org.tallystick.examples.municipality.polls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.contract.Blob;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.TrusteeProgress;
import org.tallystick.examples.municipality.polls.PollStore.CodesDestroyed;

/** Reports a proposed poll's progress: its trustees, turnout and the erasure of its voter list. */
record PollWatch(PollStore store) {
    PollProgress follow(String poll) {
        Kit kit = store.kit();
        Head head = store.proposedHead(poll);
        Terms terms = store.terms(poll);
        Optional<Registration> names = store.rollEntry(poll);
        return new PollProgress(
                terms,
                head,
                kit.now(),
                kit.query(new DeadlineOf(poll, kit.now())),
                trusteesOf(terms, head),
                store.seeds().find(poll).isPresent(),
                kit.dossiers()
                        .find(PollStore.mailingId(poll), PollMailing.class)
                        .map(Version::value)
                        .orElseGet(() -> PollMailing.none(poll)),
                kit.dossiers()
                        .find(PollStore.destructionId(poll), CodesDestroyed.class)
                        .map(Version::at),
                names.map(Registration::until),
                names.flatMap(Registration::erasure).flatMap(order -> kit.query(new ReceiptOf(order))));
    }

    private List<TrusteeProgress> trusteesOf(Terms terms, Head head) {
        List<String> consenting = store.kit().query(new SeatsOf(head.poll())).stream()
                .map(Seat::organisation)
                .toList();
        Map<Integer, List<TrusteeRecords.Step>> taken = new HashMap<>();
        for (TrusteeRecords.Step step : TrusteeRecords.Step.values()) {
            for (Message message : store.kit().query(new MessagesOf(head.poll(), head.attempt(), step))) {
                taken.computeIfAbsent(message.trustee(), first -> new ArrayList<>())
                        .add(step);
            }
        }
        List<TrusteeProgress> trustees = new ArrayList<>();
        for (String organisation : terms.trustees()) {
            List<TrusteeRecords.Step> steps = taken.getOrDefault(trustees.size() + 1, List.of());
            trustees.add(new TrusteeProgress(organisation, consenting.contains(organisation), steps));
        }
        return trustees;
    }

    Blob proveErasure(String poll) {
        long order =
                store.rollEntry(poll).flatMap(Registration::erasure).orElseThrow(() -> Operation.rejection("NotFound"));
        return Blob.of(store.kit()
                .ledger()
                .prove(new ReceiptOf(order))
                .join()
                .resultOrThrow()
                .toBytes());
    }
}
