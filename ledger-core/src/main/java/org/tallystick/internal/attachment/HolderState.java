package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Query;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.runtime.NodeRuntime;

/** What the parts of the attachment service share: the node, the files, and whether they may be served. Thread-safe. */
final class HolderState {
    private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

    final Ledger ledger;
    final PrivateKey key;
    final NodeRuntime runtime;
    final HolderStore store;
    final SealedFiles files;
    final ReadingLog log;
    final SealedChannel channel;
    final SlowHolders slowHolders;
    final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();
    /** Attachments that no final call has named, with the account or node whose quota they use. */
    final Map<Hash, List<?>> unnamed = new ConcurrentHashMap<>();
    /** Attachments that are being copied; no erasure of them is confirmed meanwhile. */
    final Set<Hash> arriving = ConcurrentHashMap.newKeySet();

    final CountDownLatch closing = new CountDownLatch(1);
    /** Counts the times at which the node may have missed blocks. */
    final AtomicLong absences = new AtomicLong();

    /** The count of absences after which it has caught up and erased. */
    volatile long caughtUp = -1;
    /** Whether the ledger has more than 100 other transactions a second. */
    volatile boolean busy;

    private volatile long seenAt;

    HolderState(Ledger ledger, PrivateKey key, NodeRuntime runtime, HolderStore store) {
        this.ledger = ledger;
        this.key = key;
        this.runtime = runtime;
        this.store = store;
        this.files = store.files();
        this.log = store.log();
        this.channel = new SealedChannel((AttachmentLink) ledger, runtime, ledger.chainId());
        this.slowHolders = new SlowHolders(runtime::nanoTime);
        this.seenAt = runtime.nanoTime();
        markAllUnnamed();
    }

    /** An attachment that this node should hold, with the rules of its class. */
    record Duty(Registration entry, ClassRules rules) {}

    /** Until the register has been read, no file counts as named. */
    void markAllUnnamed() {
        files.all().forEach(commitment -> unnamed.putIfAbsent(commitment, List.of()));
    }

    /** Empty unless the attachment is registered, not erased, and of a class that this node holds. */
    Optional<Duty> duty(Hash commitment) throws IOException {
        Optional<Registration> entry =
                ask(new EntryOf(commitment)).filter(found -> found.erasure().isEmpty());
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Duty(entry.get(), rules(entry.get())))
                .filter(duty -> duty.rules().isHeldBy(key.publicKey()));
    }

    boolean mayWork() {
        return closing.getCount() > 0 && isCurrent();
    }

    /** Whether the node has all orders; must be asked more often than every five seconds, or it counts as frozen. */
    synchronized boolean isCurrent() {
        if (runtime.nanoTime() - seenAt > LEASE_NANOS || !ledger.health().isRunning()) {
            absences.incrementAndGet();
        }
        seenAt = runtime.nanoTime();
        return caughtUp == absences.get();
    }

    void awaitCurrent() {
        for (int attempt = 0; !isCurrent(); attempt++) {
            if (attempt == 200) {
                throw new LedgerBusyException(
                        "it serves attachments once it is in step and has carried out all erasure orders");
            }
            pause(50);
        }
    }

    /** Waits; throws when the node closes. */
    void pause(long millis) {
        try {
            if (closing.await(millis, TimeUnit.MILLISECONDS)) {
                throw new LedgerClosedException();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException("interrupted", e);
        }
    }

    /** Something that makes its callers wait while the ledger is busy: 10 uses and 2 MB a second, after five seconds' worth. */
    IntConsumer pacer() {
        AtomicLong freeAt = new AtomicLong(Long.MIN_VALUE);
        return bytes -> {
            long now = runtime.nanoTime() / 1_000_000;
            long cost = bytes == AttachmentContent.CHUNK ? 32 : 100;
            pause(busy ? freeAt.updateAndGet(at -> Math.max(at, now - 5_000) + cost) - now : 0);
        };
    }

    <T> T await(Future<T> future) throws IOException {
        while (true) {
            try {
                return future.get(100, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                pause(0);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LedgerException("interrupted", e);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException unchecked) {
                    throw unchecked;
                }
                throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
            }
        }
    }

    <R> R ask(Query<R> query) throws IOException {
        return await(ledger.query(query));
    }

    ClassRules rules(Registration entry) throws IOException {
        return rules(entry.terms().dataClass());
    }

    /** A node that has left the organisation for which the class named it counts as a former holder. */
    ClassRules rules(DataClass of) throws IOException {
        ClassRules set = ask(new RulesOf(of));
        Optional<Directory> members = members();
        ValidatorSet validators = ledger.config().validators();
        return new ClassRules(
                set.days(),
                set.callOffHours(),
                set.holders().stream()
                        .map(one -> AttachmentsContract.isOfItsOrganisation(one, members, validators)
                                ? one
                                : new Custodian(
                                        one.node(),
                                        one.organisation(),
                                        one.until().or(() -> Optional.of(ledger.now()))))
                        .toList(),
                set.invited(),
                set.grants());
    }

    Optional<Directory> members() throws IOException {
        return ledger.genesis().lists(MembersContract.ID)
                ? Optional.of(ask(new MembersContract.AllMembers()))
                : Optional.empty();
    }

    Optional<String> organisationOf(PublicKey node, Optional<Directory> members) {
        return AttachmentsContract.organisationOf(
                new NodeId(node), members, ledger.config().validators());
    }

    Optional<String> ownOrganisation() throws IOException {
        return organisationOf(key.publicKey(), members());
    }

    /** The names of all organisations that can have a class. */
    List<String> organisations() throws IOException {
        Optional<Directory> members = members();
        return members.isPresent()
                ? members.get().organisations().stream()
                        .map(Directory.Organisation::name)
                        .toList()
                : ledger.config().validators().validators().stream()
                        .map(Validator::name)
                        .toList();
    }

    boolean isSelf(Custodian holder) {
        return holder.node().equals(key.publicKey());
    }
}
