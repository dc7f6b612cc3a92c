package org.tallystick.internal.attachment;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.Query;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesAbout;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RequireReader;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.attachment.AttachmentContent.ChunkSource;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SafeText;
import org.tallystick.proof.Disclosure;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.spi.storage.StorageException;

/** The attachments of a node, with their threads. */
public final class AttachmentService implements LedgerAttachments {
    private static final Logger LOG = LoggerFactory.getLogger(AttachmentService.class);

    private final AttachmentStore store;
    private final KeyVault vault;
    private final PrivateKey key;
    private final HolderOptions options;
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    // Set by start, before the node shows this service to any other thread.
    private HolderState node;
    private Depositor depositor;
    private DepositQueues deposits;
    private AttachmentServer server;
    private HolderDuties duties;
    private Replicator replicator;
    private CustodyAuditor auditor;
    private Executor callbacks;

    private interface Work<T> {
        T run() throws IOException, MalformedException;
    }

    private interface Round {
        void run() throws IOException;
    }

    public AttachmentService(AttachmentStore store, KeyVault vault, PrivateKey nodeKey, HolderOptions options) {
        this.store = store;
        this.vault = vault;
        this.key = nodeKey;
        this.options = options;
    }

    @Override
    public void start(Ledger ledger) {
        HolderStore opened = open(ledger);
        NodeRuntime runtime =
                new SystemRuntime("tallystick-" + ledger.nodeId().shortHex() + "-attachments", (thread, thrown) -> {});
        node = new HolderState(ledger, key, runtime, opened);
        replicator = new Replicator(node);
        auditor = new CustodyAuditor(node, options.auditInterval());
        duties = new HolderDuties(node, options, replicator, auditor);
        depositor = new Depositor(node, options.holdsFor());
        deposits = new DepositQueues(() -> runtime.serial("deposit"));
        server = new AttachmentServer(node, depositor);
        callbacks = runtime.callbacks("callbacks");
        repeat("erase", 200, () -> {
            if (ledger.state().schemas().containsKey(AttachmentsContract.ID.name())) {
                duties.erase();
            }
        });
        repeat("confirm", 200, duties::confirm);
        repeat("expire", 500, duties::keepTime);
        repeat("fetch", 500, () -> {
            replicator.dispatch();
            auditor.dispatch();
        });
        watch(0);
    }

    private HolderStore open(Ledger ledger) {
        Hash owner = Sha256.hash(new CanonicalWriter(128)
                .hash(ledger.chainId())
                .publicKey(key.publicKey())
                .toArray());
        StoreMark recorded = ledger.state().schemas().containsKey(AttachmentsContract.ID.name())
                ? ledger.query(new DutiesOf(AccountCodec.idOf(key.publicKey())))
                        .join()
                        .store()
                : StoreMark.NONE;
        try {
            return HolderStore.open(
                    store,
                    vault,
                    new NoteBesideBlocks((AttachmentLink) ledger),
                    owner,
                    recorded,
                    options.declaredLosses(),
                    ledger::now);
        } catch (StoreLoss loss) {
            throw new StorageException(
                    StorageException.Kind.LOST, "the attachments cannot be opened: " + loss.advice(), loss);
        } catch (IOException e) {
            throw new StorageException(
                    StorageException.Kind.IO, "the attachments cannot be opened: " + e.getMessage(), e);
        }
    }

    private static String problem(String task, Throwable fault) {
        if (fault instanceof StoreLoss loss) {
            return "This node serves no attachments and gives no word for erasures: " + loss.advice() + ".";
        }
        return fault instanceof KeyRing.Vanished || fault instanceof DerivedPlaces.OutOfReach
                ? fault.getMessage()
                : "This node cannot " + task + " attachments; see the log.";
    }

    /** Each second: notices absences, and whether the ledger has other work. */
    private void watch(long othersBefore) {
        long others = ((AttachmentLink) node.ledger).finalTransactions() - duties.registered();
        node.isCurrent();
        node.busy = others - othersBefore > 100;
        node.runtime.schedule(Duration.ofSeconds(1), () -> watch(others));
    }

    private void repeat(String name, long pauseMillis, Round round) {
        node.runtime.serial(name).execute(() -> {
            while (node.closing.getCount() > 0) {
                try {
                    node.pause(problems.containsKey(name) ? 1_000 : pauseMillis);
                    round.run();
                    problems.remove(name);
                } catch (IOException | RuntimeException | Error e) {
                    if (node.closing.getCount() > 0 && problems.put(name, problem(name, e)) == null) {
                        LOG.warn(
                                "the task {} of the attachments failed, and is tried again each second",
                                name,
                                SafeText.thrown(e));
                    }
                }
            }
        });
    }

    /** A message of a peer, on the transport's thread. */
    public void received(NodeId from, byte[] payload) {
        Optional<SealedChannel.Asked> asked = node.channel.received(from, payload);
        try {
            if (asked.isPresent()) {
                server.take(asked.get());
            }
        } catch (MalformedException e) {
            LOG.debug("{} sent an empty request", from, e);
        }
    }

    private <T> T checked(Work<T> work) {
        try {
            node.pause(0);
            return work.run();
        } catch (IOException | MalformedException e) {
            throw new LedgerException("the attachment cannot be read or stored: " + e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<Void> deposit(AccountId sender, Attachment<?> attachment) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runnable task = () -> {
            Executor answering = node.closing.getCount() > 0 ? callbacks : Runnable::run;
            try {
                attachment
                        .draft()
                        .ifPresent(draft -> attachment.deposited(checked(() -> depositor.deposit(sender, draft))));
                answering.execute(() -> done.complete(null));
            } catch (RuntimeException | Error e) {
                answering.execute(() -> done.completeExceptionally(e));
            }
        };
        String responsible =
                attachment.draft().flatMap(Attachment.Undeposited::organisation).orElse("");
        if (!deposits.offer(responsible, sender, task)) {
            done.completeExceptionally(new LedgerBusyException("too many attachments of this account wait"));
        }
        return done;
    }

    private record Opened(Registration entry, AttachmentContent content, List<Part> read, Runnable guard)
            implements OpenAttachment {
        /** Reads the small fields at once, so that another holder can be asked if they are wrong. */
        static Opened of(Registration entry, ChunkSource from, Runnable guard) throws IOException {
            ChunkSource source = index -> {
                guard.run();
                return from.read(index);
            };
            AttachmentContent content = AttachmentContent.open(source, entry.commitment());
            List<Part> parts = new ArrayList<>();
            for (Part part : content.parts(source)) {
                parts.add(
                        part.isBlob()
                                ? part
                                : new Part(
                                        part.name(),
                                        false,
                                        Blob.of(Bytes.wrap(part.content().open().readAllBytes()))));
            }
            return new Opened(entry, content, List.copyOf(parts), guard);
        }

        @Override
        public List<Part> parts() {
            guard.run();
            return read;
        }

        @Override
        public Disclosure disclose(String field) {
            return content.disclose(parts(), field);
        }
    }

    @Override
    public OpenAttachment read(Hash commitment, AccountId reader, String purpose, Signer... keys) {
        return checked(() -> {
            boolean here = node.files.hasSound(commitment);
            if (here) {
                node.awaitCurrent();
            }
            Supplier<Query<Registration>> right =
                    () -> new RequireReader(commitment, reader, purpose, node.ledger.now());
            Hash head = node.ledger.head().hash();
            Registration entry = node.ask(right.get());
            List<String> failures = new ArrayList<>();
            try {
                if (here) {
                    node.store.logReading(
                            entry, reader, purpose, entry.terms().dataClass().organisation());
                    return Opened.of(entry, node.files.source(commitment), guard(right, head, true));
                }
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
            ClassRules rules = node.rules(entry);
            if (keys.length == 0 && !rules.isHeldBy(key.publicKey())) { // only a dishonest holder would answer
                throw new LedgerBusyException("a node that is no holder needs the reader's keys");
            }
            // A gateway reads without keys, on a thread that other readers wait for.
            AttachmentClient client = new AttachmentClient(node, keys.length > 0);
            List<Custodian> others = new ArrayList<>(rules.holders());
            others.removeIf(node::isSelf);
            Collections.rotate(others, node.runtime.random().nextInt()); // a second attempt need not meet the same liar
            Set<PublicKey> slow = node.slowHolders.now();
            others.sort(Comparator.comparing(holder -> slow.contains(holder.node())));
            for (Custodian holder : others) {
                try {
                    return Opened.of(
                            entry,
                            client.source(
                                    holder.node(),
                                    AttachmentClient.READ,
                                    commitment,
                                    client.ticket(commitment, reader, purpose, keys)),
                            guard(right, head, false));
                } catch (IOException e) {
                    failures.add(holder.organisation() + ": " + e.getMessage());
                }
            }
            throw new LedgerBusyException("no holder delivered the attachment " + failures);
        });
    }

    /** Asks for the right again after each block and each second. */
    private Runnable guard(Supplier<Query<Registration>> right, Hash head, boolean here) {
        record Checked(Hash head, long second) {}
        AtomicReference<Checked> last =
                new AtomicReference<>(new Checked(head, node.runtime.nanoTime() / 1_000_000_000));
        return () -> {
            Checked now = new Checked(node.ledger.head().hash(), node.runtime.nanoTime() / 1_000_000_000);
            if (!last.get().equals(now)) {
                if (here) {
                    node.awaitCurrent();
                }
                checked(() -> node.ask(right.get()));
                last.set(now);
            }
        };
    }

    @Override
    public List<Holding> about(AccountId subject, Optional<Hash> after) {
        return checked(() -> new SubjectAccess(node).holdings(node.ask(new EntriesAbout(subject, after))));
    }

    @Override
    public List<Reading> readings(LocalDate day) {
        return checked(() -> {
            List<Reading> all = new ArrayList<>();
            node.log.forEach(day.toEpochDay(), line -> ReadingLog.parse(line).forEach(all::add));
            return all;
        });
    }

    @Override
    public List<Custodian> audit(Hash commitment) {
        return checked(() -> {
            List<Custodian> failed = new ArrayList<>();
            for (Custodian holder : node.rules(node.ask(new EntryOf(commitment))
                            .orElseThrow(() -> new IOException("no final call has named it")))
                    .present()) {
                try {
                    ChunkSource source = node.isSelf(holder)
                            ? node.files.source(commitment)
                            : new AttachmentClient(node)
                                    .source(holder.node(), AttachmentClient.COPY, commitment, Bytes.EMPTY);
                    AttachmentContent.open(source, commitment).copy(source, OutputStream.nullOutputStream());
                } catch (IOException e) {
                    failed.add(holder);
                }
            }
            return failed;
        });
    }

    @Override
    public List<String> warnings() {
        if (auditor == null) {
            return List.of();
        }
        return Stream.of(problems.values(), node.files.warnings(), replicator.warnings(), auditor.findings.warnings())
                .flatMap(Collection::stream)
                .distinct()
                .toList();
    }

    @Override
    public AttachmentUsage usage() {
        long newest = node.ledger.now().plus(AttachmentsContract.DEPOSIT_TIME).toEpochMilli();
        long oldest = node.unnamed.keySet().stream()
                .flatMap(one -> node.files.find(one).stream())
                .mapToLong(SealedFiles.SealedFile::validUntil)
                .reduce(newest, Math::min);
        return new AttachmentUsage(
                node.files.all().size(),
                node.files.bytes(),
                node.unnamed.size(),
                Duration.ofMillis(newest - oldest),
                replicator.missing.size(),
                auditor.findings.count(),
                duties.openOrders(),
                problems.values().stream().findFirst());
    }

    @Override
    public void close() {
        node.closing.countDown();
        node.channel.close();
        deposits.close();
        CompletableFuture<Void> idle =
                CompletableFuture.allOf(server.idle(), replicator.missing.idle(), auditor.unaudited.idle());
        node.runtime.schedule(SystemRuntime.DRAIN, () -> idle.complete(null));
        idle.exceptionally(closed -> null).join(); // no file may be written after this
        node.runtime.close();
    }
}
