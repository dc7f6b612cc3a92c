package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Projection;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.AnchorLog;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * What a node does by itself, in rounds, each on a thread of its own: it erases, gives its word, keeps terms, and fetches what
 * it lacks. A host or a peer that is slow therefore delays no erasure.
 */
final class HolderDuties {
    private static final int MAX_MISSING = 1_000_000;

    private final HolderState node;

    private final Consumer<ErasureOrder> host;
    private final AccountClient self;
    private final IntConsumer pacer;
    private final Map<Hash, Long> missing = new ConcurrentHashMap<>(); // with the nanosecond of the next attempt
    private volatile Duties duties = new Duties(new Totals(0, 0, 0), Optional.empty(), false);
    private volatile long erased;
    private volatile long told;
    private long entries;
    private long revisions;
    private long again = Long.MAX_VALUE; // where a second pass over the entries stands
    private long anchored;
    private long looked; // the last order that has been searched for this node's name

    HolderDuties(HolderState node, Consumer<ErasureOrder> host) {
        this.node = node;
        this.host = host;
        this.self = node.ledger.account(node.key);
        this.pacer = node.pacer();
    }

    long missing() {
        return missing.size();
    }

    long openOrders() {
        return Math.max(0, duties.totals().orders() - Math.min(erased, told));
    }

    long registered() {
        return duties.totals().entries();
    }

    private void call(Call<?> call) throws IOException {
        node.await(self.call(call, Duration.ofSeconds(20))).resultOrThrow();
    }

    private Duties look() throws IOException {
        duties = node.ask(new DutiesOf(self.id(), node.ledger.now()));
        return duties;
    }

    private ErasureOrder order(long number) throws IOException {
        return node.ask(new ReceiptOf(number)).orElseThrow().order();
    }

    /** Every start goes through all orders, since files may have been put back. */
    void erase() throws IOException {
        long absences = node.absences.get();
        boolean isHolder = look().confirmed().isPresent();
        carryOut();
        if (isHolder && node.caughtUp != absences && node.ledger.health().isRunning()) {
            call(new Confirm(0)); // once a new transaction is final here, so is every order before it
            look();
            if (carryOut()) {
                node.log.begin();
                node.caughtUp = absences;
            }
        }
        readEntries();
        if (node.isCurrent()) {
            removeUnnamed();
        }
    }

    /** Returns whether all orders have been carried out. */
    private boolean carryOut() throws IOException {
        List<Hash> here = new ArrayList<>();
        long upTo = erased;
        for (long number = erased + 1; number <= duties.totals().orders(); number++) {
            List<Hash> named = order(number).commitments();
            upTo += upTo == number - 1 && named.stream().noneMatch(node.arriving::contains) ? 1 : 0;
            named.stream().filter(node.files.all()::contains).forEach(here::add);
            named.forEach(missing::remove);
        }
        node.files.erase(here);
        erased = upTo;
        return upTo >= duties.totals().orders();
    }

    /** Finds what has been named, and what this node lacks; from the beginning when holders have changed. */
    private void readEntries() throws IOException {
        if (again >= entries) { // a pass ends before the next begins
            again = revisions == duties.totals().revisions() || entries == 0 ? Long.MAX_VALUE : 0;
            revisions = duties.totals().revisions();
        }
        entries = readEntries(entries);
        again = readEntries(again);
    }

    private long readEntries(long from) throws IOException {
        long next = from;
        Map<DataClass, Boolean> holds = new HashMap<>();
        for (int page = 0;
                page < 50
                        && next < duties.totals().entries()
                        && duties.confirmed().isPresent();
                page++) {
            for (Registration entry : node.ask(new EntriesFrom(next))) {
                if (!holds.containsKey(entry.terms().dataClass())) {
                    holds.put(entry.terms().dataClass(), node.rules(entry).isHeldBy(node.key.publicKey()));
                }
                node.unnamed.remove(entry.commitment());
                if (missing.size() < MAX_MISSING
                        && entry.erasure().isEmpty()
                        && holds.get(entry.terms().dataClass())
                        && !node.files.hasSound(entry.commitment())) {
                    missing.putIfAbsent(
                            entry.commitment(),
                            node.runtime.nanoTime() + TimeUnit.SECONDS.toNanos(1)); // its offer may be under way
                }
                next++;
            }
        }
        return next;
    }

    /** Only what can no longer be registered by the time of a block: a wrong clock here must lose nothing. */
    private void removeUnnamed() throws IOException {
        long before = node.ledger.now().minus(AttachmentsContract.DEPOSIT_TIME).toEpochMilli();
        long lastBlock = node.ledger.head().timestamp().toEpochMilli();
        List<Hash> unwanted = new ArrayList<>();
        boolean needsBlock = false;
        for (Hash commitment : entries < duties.totals().entries() ? Set.<Hash>of() : node.unnamed.keySet()) {
            long validUntil = node.files
                    .find(commitment)
                    .map(SealedFiles.SealedFile::validUntil)
                    .orElse(0L);
            needsBlock |= validUntil < before && validUntil >= lastBlock;
            if (validUntil < Math.min(before, lastBlock)) {
                if (node.ask(new EntryOf(commitment)).isEmpty()) {
                    unwanted.add(commitment);
                } else {
                    node.unnamed.remove(commitment);
                }
            }
        }
        node.files.erase(unwanted);
        unwanted.forEach(node.unnamed::remove);
        if (needsBlock) {
            call(new Confirm(0));
            node.pause(1_000);
        }
    }

    /** The word is given only when the host and the projection have deleted what they derived. */
    void confirm() throws IOException {
        long projected = node.ledger.head().height()
                - node.ledger
                        .service(Projection.class)
                        .map(lists -> lists.lag().blocks())
                        .orElse(0L);
        for (long number = told + 1; number <= erased; number++) {
            host.accept(order(number));

            told = number;
        }
        if (duties.confirmed().isEmpty() || !node.isCurrent()) {
            return;
        }
        long upTo = Math.max(looked, duties.confirmed().orElse(0L));
        boolean named = false;
        while (upTo < Math.min(erased, told)) {
            ErasureOrder next = order(upTo + 1);
            if (next.height() > projected) {
                break;
            }
            named |= next.holders().stream().anyMatch(node::isSelf);
            upTo++;
        }
        if (named) {
            call(new Confirm(upTo));
        }
        looked = upTo;
    }

    /** Orders what is due, and anchors the logs of past days. */
    void keepTime() throws IOException {
        if (!node.isCurrent()) {
            return;
        }
        if (duties.due()) {
            call(new Expire());
            node.pause(1_000);
        }
        for (Optional<Long> day = node.log.pastDayAfter(anchored);
                day.isPresent();
                day = node.log.pastDayAfter(anchored)) {
            if (node.ask(new LogRootOf(self.id(), day.get())).isEmpty()) {
                call(new AnchorLog(day.get(), node.log.root(day.get())));
            }
            anchored = day.get();
        }
        node.log.removeOld(node.ledger.head().timestamp());
    }

    void fetch() throws IOException {
        node.files.damaged().forEach(commitment -> missing.putIfAbsent(commitment, node.runtime.nanoTime()));
        Set<PublicKey> failed = new HashSet<>(); // these are asked last
        for (Map.Entry<Hash, Long> next : List.copyOf(missing.entrySet())) {
            if (node.runtime.nanoTime() - next.getValue() >= 0 && node.isCurrent()) {
                if (node.files.hasSound(next.getKey())
                        || node.files.verify(next.getKey())
                        || fetch(next.getKey(), failed)) {
                    missing.remove(next.getKey());
                } else {
                    missing.replace(next.getKey(), node.runtime.nanoTime() + TimeUnit.SECONDS.toNanos(5));
                }
            }
        }
    }

    private boolean fetch(Hash commitment, Set<PublicKey> failed) throws IOException {
        Registration entry = node.ask(new EntryOf(commitment))
                .filter(one -> one.erasure().isEmpty())
                .orElse(null);
        ClassRules rules = entry == null ? null : node.rules(entry);
        if (rules == null || !rules.isHeldBy(node.key.publicKey())) {
            return true;
        }
        for (PublicKey holder : rules.holders().stream()
                .filter(one -> !node.isSelf(one))
                .map(Custodian::node)
                .sorted(Comparator.comparing(failed::contains))
                .toList()) {
            try {
                new AttachmentClient(node)
                        .copy(holder, commitment, entry.terms().validUntil(), pacer);
                failed.remove(holder);
                return true;
            } catch (IOException e) {
                failed.add(holder);
            }
        }
        node.pause(10);
        return false;
    }
}
