package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.tallystick.api.LedgerAttachments.Holding;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.codec.CanonicalWriter;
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

    private final HolderState node;
    private final Map<DataClass, ClassRules> rules = new HashMap<>();
    private final Map<Question, Future<Optional<Bytes>>> answers = new HashMap<>();

    SubjectAccess(HolderState node) {
        this.node = node;
    }

    /** In the order of the entries. */
    List<Holding> holdings(List<Registration> entries) throws IOException {
        Map<Question, Set<Hash>> wanted = new HashMap<>();
        for (Registration entry : entries) {
            for (Custodian holder : rulesOf(entry).holders()) {
                Optional<Question> question = question(entry, holder);
                if (question.isPresent()) {
                    wanted.computeIfAbsent(question.get(), unused -> new HashSet<>())
                            .add(entry.commitment());
                }
            }
        }
        for (Question question : wanted.keySet()) {
            answers.put(question, ask(question.holder(), wanted.get(question)));
        }
        List<Holding> holdings = new ArrayList<>();
        for (Registration entry : entries) {
            holdings.add(holding(entry));
        }
        return holdings;
    }

    private ClassRules rulesOf(Registration entry) throws IOException {
        DataClass of = entry.terms().dataClass();
        if (!rules.containsKey(of)) {
            rules.put(of, node.rules(of));
        }
        return rules.get(of);
    }

    /** Empty if the holder would not answer: it tells its readings only to present holders. */
    private Optional<Question> question(Registration entry, Custodian holder) throws IOException {
        return node.isSelf(holder) || rulesOf(entry).isHeldBy(node.key.publicKey())
                ? Optional.of(
                        new Question(holder.node(), entry.terms().dataClass().organisation()))
                : Optional.empty();
    }

    private Future<Optional<Bytes>> ask(PublicKey holder, Set<Hash> commitments) throws IOException {
        if (holder.equals(node.key.publicKey())) {
            return CompletableFuture.completedFuture(Optional.of(node.log.about(commitments)));
        }
        CanonicalWriter request =
                new CanonicalWriter(256).u8(AttachmentClient.READINGS).u8(commitments.size());
        commitments.forEach(request::hash);
        return new AttachmentClient(node, false)
                .ask(holder, request)
                .handle((lines, fault) -> Optional.ofNullable(lines));
    }

    private Holding holding(Registration entry) throws IOException {
        List<Custodian> holders = rulesOf(entry).holders();
        List<Reading> readings = new ArrayList<>();
        List<Custodian> unanswered = new ArrayList<>();
        for (Custodian holder : holders) {
            Optional<Question> question = question(entry, holder);
            Optional<Bytes> lines = question.isPresent() ? node.await(answers.get(question.get())) : Optional.empty();
            lines.stream()
                    .flatMap(ReadingLog::split)
                    .flatMap(ReadingLog::parse)
                    .filter(reading -> reading.commitment().equals(entry.commitment()))
                    .forEach(readings::add);
            if (lines.isEmpty() || !ReadingLog.isWhole(lines.get(), entry.since())) {
                unanswered.add(holder);
            }
        }
        readings.sort(Comparator.comparing(Reading::at));
        return new Holding(entry, holders, List.copyOf(readings), List.copyOf(unanswered));
    }
}
