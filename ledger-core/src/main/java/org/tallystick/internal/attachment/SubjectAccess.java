package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.LedgerAttachments.Holding;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * Collects who has read the attachments about a person. Any controller can register entries about anyone, in any number of classes
 * with holders that stall. So all holders are asked at once, and none about a class that this node does not hold. For one request.
 */
final class SubjectAccess {

    /** Each organisation has an answer of its own, so that its readings cannot push out those of another. */
    private record Question(PublicKey holder, String organisation) {}

    private final HolderParts parts;
    private final Map<DataClass, ClassRules> rules = new HashMap<>();
    private final Map<Question, Bytes> answers = new ConcurrentHashMap<>();

    SubjectAccess(HolderParts parts) {
        this.parts = parts;
    }

    /** In the order of the entries. */
    CompletableFuture<List<Holding>> holdings(List<Registration> entries) throws IOException {
        Map<Question, List<Hash>> wanted = new LinkedHashMap<>();
        for (Registration entry : entries) {
            for (Custodian holder : rulesOf(entry).holders()) {
                question(entry, holder)
                        .ifPresent(question -> wanted.computeIfAbsent(question, unused -> new ArrayList<>())
                                .add(entry.commitment()));
            }
        }
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (Map.Entry<Question, List<Hash>> question : wanted.entrySet()) {
            asked.add(ask(question.getKey(), question.getValue()));
        }
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApply(answered -> entries.stream().map(this::holding).toList());
    }

    private ClassRules rulesOf(Registration entry) {
        return rules.computeIfAbsent(entry.terms().dataClass(), parts.register()::rules);
    }

    /** Empty if the holder would not answer: it tells its readings only to present holders. */
    private Optional<Question> question(Registration entry, Custodian holder) {
        boolean wouldAnswer = parts.register().isSelf(holder)
                || rulesOf(entry).isHeldBy(parts.register().self());
        Question question =
                new Question(holder.node(), entry.terms().dataClass().organisation());
        return wouldAnswer ? Optional.of(question) : Optional.empty();
    }

    /** Completes also if the holder gives no answer. */
    private CompletableFuture<Void> ask(Question question, List<Hash> commitments) throws IOException {
        if (question.holder().equals(parts.register().self())) {
            answers.put(question, parts.store().log().about(Set.copyOf(commitments)));
            return Steps.done();
        }
        return parts.peers()
                .ask(question.holder(), new PeerRequest.Readings(commitments), HolderClient.Patience.SKIP_SLOW)
                .thenAccept(answer -> answers.put(question, answer))
                .exceptionally(unanswered -> null);
    }

    private Holding holding(Registration entry) {
        List<Custodian> holders = rulesOf(entry).holders();
        List<Reading> readings = new ArrayList<>();
        List<Custodian> unanswered = new ArrayList<>();
        for (Custodian holder : holders) {
            Optional<Bytes> answer = question(entry, holder).map(answers::get);
            answer.stream()
                    .flatMap(ReadingLog::split)
                    .flatMap(ReadingLog::parse)
                    .filter(reading -> reading.commitment().equals(entry.commitment()))
                    .forEach(readings::add);
            if (answer.isEmpty() || !ReadingLog.isWhole(answer.get(), entry.since())) {
                unanswered.add(holder);
            }
        }
        readings.sort(Comparator.comparing(Reading::at));
        return new Holding(entry, holders, List.copyOf(readings), List.copyOf(unanswered));
    }
}
