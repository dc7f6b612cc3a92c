package org.tallystick.examples.municipality;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Event;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrdered;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.examples.municipality.Casework.Child;
import org.tallystick.examples.municipality.Casework.CostClaim;
import org.tallystick.examples.municipality.Casework.Credential;
import org.tallystick.examples.municipality.Casework.CredentialSet;
import org.tallystick.examples.municipality.Casework.Described;
import org.tallystick.examples.municipality.Casework.Dossier;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.examples.municipality.Casework.FileDossier;
import org.tallystick.examples.municipality.Casework.Filed;
import org.tallystick.examples.municipality.Casework.Matter;
import org.tallystick.examples.municipality.Casework.Question;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The personal data, in memory only: read from the attachments, and dropped when these are erased. Thread-safe. */
final class Dossiers {
    /** The purpose that the log of readings shows. */
    private static final String PURPOSE = "administration";

    /** How long a request waits for another thread that is reading dossiers. */
    private static final Duration READING_PATIENCE = Duration.ofSeconds(2);

    /** A version of a dossier. */
    record Sheet<M>(Hash id, Hash commitment, Instant at, M matter) {}

    /** A child, and the dossier of its family. */
    record Relative(Hash family, Child child) {}

    private final TownService town;
    private final Queue<Event> unread = new ConcurrentLinkedQueue<>();
    private final ReentrantLock reading = new ReentrantLock();
    private final Map<Hash, List<Sheet<Matter>>> versions = new ConcurrentHashMap<>(); // the newest first
    private final Map<String, Hash> letters = new ConcurrentHashMap<>();
    private final Map<Owner, Relative> relatives = new ConcurrentHashMap<>();

    Dossiers(TownService town) {
        this.town = town;
    }

    /** Queues an event for {@link #catchUp}. Does not block, so the thread that delivers blocks can call it. */
    void note(Event event) {
        unread.add(event);
    }

    /** Reads what has changed. It fails rather than go on without a dossier, or a family could get its rights twice. */
    void catchUp() {
        try {
            if (!reading.tryLock(READING_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new LedgerBusyException("the application is still reading dossiers");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
        try {
            while (!unread.isEmpty()) {
                apply(unread.peek());
                unread.remove(); // only now, so that an event that failed is tried again
            }
        } finally {
            reading.unlock();
        }
    }

    private void apply(Event event) {
        if (event instanceof Filed filed && !isErased(filed.commitment())) {
            addVersion(filed);
        } else if (event instanceof CredentialSet set) {
            index(set.id());
        } else if (event instanceof Described) {
            versions.keySet().forEach(this::index);
        } else if (event instanceof ErasureOrdered ordered) {
            dropErased(ordered.order());
        }
    }

    private boolean isErased(Hash commitment) {
        return town.ask(new EntryOf(commitment)).orElseThrow().erasure().isPresent();
    }

    private void addVersion(Filed filed) {
        Matter matter = read(filed.commitment()).matter();
        Sheet<Matter> newest = new Sheet<>(filed.id(), filed.commitment(), filed.at(), matter);
        List<Sheet<Matter>> older = history(filed.id());
        versions.put(
                filed.id(), Stream.concat(Stream.of(newest), older.stream()).toList());
        index(filed.id());
    }

    private void dropErased(long order) {
        Set<Hash> erased =
                Set.copyOf(town.ask(new ReceiptOf(order)).orElseThrow().order().commitments());
        versions.replaceAll((id, sheets) -> sheets.stream()
                .filter(sheet -> !erased.contains(sheet.commitment()))
                .toList());
        versions.values().removeIf(List::isEmpty);
        letters.values().retainAll(versions.keySet());
        relatives.values().removeIf(relative -> !versions.containsKey(relative.family()));
    }

    /** Lets a family be found by its present letter, and by the pseudonyms of its children in all schemes. */
    private void index(Hash id) {
        find(id, Family.class).ifPresent(family -> {
            letters.put(letter(family), id);
            for (Child child : family.matter().children()) {
                town.books.offers.keySet().forEach(scheme -> relatives.put(child.in(scheme), new Relative(id, child)));
            }
        });
    }

    /** Fetches and decrypts one version, with its photo. The log of readings records that. */
    Dossier read(Hash commitment) {
        return town.ledger
                .attachments()
                .read(commitment, town.office.id(), PURPOSE, town.key)
                .as(Dossier.class);
    }

    /** The code with which the family's next phone is activated. */
    String letter(Sheet<Family> family) {
        return letter(family, town.books.credential(family.id()));
    }

    String letter(Sheet<Family> family, Credential credential) {
        return PrintedCodes.of('A', town.secret("letter " + family.matter().salt() + " " + credential.edition()));
    }

    /** The family that has or had a letter with this code. */
    Optional<Sheet<Family>> byLetter(String code) {
        return Optional.ofNullable(letters.get(code)).flatMap(id -> find(id, Family.class));
    }

    Optional<Sheet<Family>> byPhone(AccountId phone) {
        return Optional.ofNullable(town.books.phones.get(phone)).flatMap(id -> find(id, Family.class));
    }

    Optional<Relative> relative(Owner owner) {
        return Optional.ofNullable(relatives.get(owner));
    }

    /** All versions of a dossier that are not erased, the newest first. */
    List<Sheet<Matter>> history(Hash id) {
        return versions.getOrDefault(id, List.of());
    }

    /** The newest version of a dossier; empty if there is none, or if it is of another kind. */
    <M> Optional<Sheet<M>> find(Hash id, Class<M> kind) {
        return history(id).stream()
                .findFirst()
                .filter(newest -> kind.isInstance(newest.matter()))
                .map(newest -> new Sheet<>(id, newest.commitment(), newest.at(), kind.cast(newest.matter())));
    }

    /** As {@link #find}, but rejects the operation if there is no such dossier. */
    <M> Sheet<M> get(Hash id, Class<M> kind) {
        return find(id, kind).orElseThrow(() -> new OperationRejectedException("NotFound"));
    }

    /** All of a kind, the oldest first. */
    <M> Stream<Sheet<M>> all(Class<M> kind) {
        return versions.keySet().stream()
                .map(id -> find(id, kind))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Sheet::at));
    }

    List<Sheet<Question>> questionsOf(Hash from) {
        return all(Question.class)
                .filter(question -> question.matter().from().equals(from))
                .toList();
    }

    List<Sheet<CostClaim>> claimsOf(Hash family) {
        return all(CostClaim.class)
                .filter(claim -> claim.matter().family().equals(family))
                .toList();
    }

    static Attachment<Dossier> attachment(Hash id, Matter matter, Bytes photo) {
        return Attachment.of(new Dossier(matter, Blob.of(photo))).about(new AccountId(id));
    }

    /** Files a dossier unless it exists. */
    void create(Hash id, Matter matter, Bytes photo) {
        if (history(id).isEmpty()) {
            town.call(new FileDossier(attachment(id, matter, photo), Optional.empty()));
        }
    }

    /** Files the next version; refused if {@code old} is no longer the newest. */
    void revise(Sheet<?> old, Matter matter) {
        town.call(new FileDossier(
                attachment(old.id(), matter, Bytes.EMPTY).replacing(old.commitment()), Optional.empty()));
    }
}
