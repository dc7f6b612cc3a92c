package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;

/** The attachments of a node: puts their parts together, and passes on what the application and the node ask. Thread-safe. */
public final class AttachmentService implements LedgerAttachments {

    private final SealedChannel channel;
    private final HolderParts parts;
    private final Executor callbacks;
    private final ChangeSignal finalBlocks;
    private final UnnamedDeposits unnamed;
    private final DepositQueues deposits;
    private final Depositor depositor;
    private final AttachmentServer server;
    private final HolderDuties duties;

    private AttachmentService(
            HolderSetup setup,
            HolderStore store,
            AttachmentLink link,
            NodeRuntime nodeRuntime,
            SignatureVerifier verifier) {
        HolderRuntime runtime = new HolderRuntime(nodeRuntime);
        this.channel = new SealedChannel(link::send, runtime, link.chainId());
        this.parts = new HolderParts(
                link,
                runtime,
                new RegisterClient(link, setup.nodeKey(), runtime),
                new HolderLease(link::isRunning, runtime),
                new TransferLimiter(runtime),
                store,
                new HolderClient(channel, runtime));
        this.callbacks = nodeRuntime.callbacks("attachments-callbacks");
        this.finalBlocks = new ChangeSignal(runtime);
        this.unnamed = new UnnamedDeposits(store.files());
        this.deposits = new DepositQueues(runtime.newPool("deposits"));

        AttachmentCopier copier = new AttachmentCopier(parts);
        ConsentWaiter consent =
                new ConsentWaiter(parts.register(), setup.options().holdsFor(), finalBlocks);
        CustodyCollector collector =
                new CustodyCollector(link.chainId(), parts.peers()::offer, setup.nodeKey(), verifier);
        OfferAcceptor acceptor = new OfferAcceptor(parts, setup.nodeKey(), consent, copier, unnamed);
        this.depositor = new Depositor(parts, consent, collector, unnamed);
        this.server = new AttachmentServer(parts, channel, verifier, collector, acceptor);
        this.duties = new HolderDuties(parts, setup.options(), copier, unnamed);
    }

    /**
     * Opens a node's attachments. Blocks on the disk; nothing runs until {@link #start}.
     *
     * @param runtime the node's; it must stay open until this service has been closed
     * @throws StorageException of kind LOST if a part of the store is absent or older, and its loss has not been declared
     */
    public static AttachmentService open(
            HolderSetup setup, AttachmentLink link, NodeRuntime runtime, SignatureVerifier verifier) {
        PublicKey self = setup.nodeKey().publicKey();
        StoreMark recorded = link.hasRegister()
                ? link.query(new DutiesOf(AccountCodec.idOf(self))).store()
                : StoreMark.NONE;
        try {
            Hash owner = StoreLabel.ownerOf(link.chainId(), self);
            LastCopies lastCopies = new LastCopies(link, self);
            HolderStore store =
                    HolderStore.open(setup, link.note(), owner, recorded, lastCopies::isAnyMissingFrom, link::now);
            return new AttachmentService(setup, store, link, runtime, verifier);
        } catch (StoreLoss loss) {
            throw new StorageException(
                    StorageException.Kind.LOST, "the attachments cannot be opened: " + loss.advice(), loss);
        } catch (IOException e) {
            throw new StorageException(
                    StorageException.Kind.IO, "the attachments cannot be opened: " + e.getMessage(), e);
        }
    }

    /** Starts the duties. They reach the node through the link, not through this argument. */
    @Override
    public void start(Ledger ledger) {
        duties.start();
    }

    /** The node has new final blocks. Never blocks. */
    public void onFinalBlocks() {
        duties.onFinalBlocks();
        finalBlocks.signal();
    }

    /** A peer's connection has ended; on the transport's thread. */
    public void disconnected(NodeId peer) {
        channel.disconnected(peer);
    }

    /** A message of a peer, on the transport's thread. */
    public void received(NodeId from, byte[] payload) {
        server.received(from, payload);
    }

    @Override
    public CompletableFuture<Void> deposit(AccountId sender, Attachment<?> attachment) {
        String responsible =
                attachment.draft().flatMap(Attachment.Undeposited::organisation).orElse("");
        return enqueue(responsible, sender, () -> depositInTurn(sender, attachment));
    }

    @Override
    public CompletableFuture<Deposited> deposit(AccountId sender, DepositDraft draft) {
        return enqueue(draft.organisation().orElse(""), sender, () -> depositor.deposit(sender, draft));
    }

    /** Queues a deposit; the application gets the outcome on a thread for callbacks. */
    private <T> CompletableFuture<T> enqueue(String responsible, AccountId sender, Steps.FirstStep<T> deposit) {
        Steps.FirstStep<T> translated = () -> Steps.start(deposit)
                .exceptionallyCompose(Steps.catching(IOException.class, failure -> failedFuture(unavailable(failure))));
        CompletableFuture<T> deposited = parts.runtime().request(() -> deposits.add(responsible, sender, translated));
        if (deposited.isDone()) {
            return deposited;
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        deposited.whenCompleteAsync((value, failure) -> Steps.settle(answer, value, failure), callbacks);
        return answer;
    }

    private CompletableFuture<Void> depositInTurn(AccountId sender, Attachment<?> attachment) throws IOException {
        Optional<Attachment.Undeposited> draft = attachment.draft();
        if (draft.isEmpty()) {
            return Steps.done();
        }
        return depositor
                .deposit(sender, Depositor.draftOf(draft.get()))
                .thenAccept(made -> attachment.deposited(made.deposit()));
    }

    @Override
    public boolean isUnnamed(Hash commitment) {
        return unnamed.all().contains(commitment);
    }

    @Override
    public OpenAttachment read(Hash commitment, AccountId reader, String purpose, Signer... keys) {
        return await(() -> beginRead(commitment, reader, purpose, List.of(keys)));
    }

    /** {@link #read} for a caller that must not wait, as in the simulator. */
    public CompletableFuture<OpenAttachment> beginRead(
            Hash commitment, AccountId reader, String purpose, List<Signer> keys) {
        return Steps.start(() -> AttachmentReader.open(parts, commitment, reader, purpose, keys));
    }

    @Override
    public List<Holding> about(AccountId subject, Optional<Hash> after) {
        return await(() -> beginAbout(subject, after));
    }

    /** {@link #about} for a caller that must not wait. */
    CompletableFuture<List<Holding>> beginAbout(AccountId subject, Optional<Hash> after) {
        return Steps.start(
                () -> new SubjectAccess(parts).holdings(parts.register().entriesAbout(subject, after)));
    }

    @Override
    public List<Reading> readings(LocalDate day) {
        return await(() -> {
            List<Reading> readings = new ArrayList<>();
            parts.store()
                    .log()
                    .forEach(day.toEpochDay(), line -> ReadingLog.parse(line).forEach(readings::add));
            return completedFuture(readings);
        });
    }

    @Override
    public List<Custodian> audit(Hash commitment) {
        return await(() -> {
            Registration entry =
                    parts.register().entry(commitment).orElseThrow(() -> new IOException("no final call has named it"));
            List<Custodian> holders = parts.register().rules(entry).present();
            return completedFuture(holders.stream()
                    .filter(holder -> !delivers(holder, commitment))
                    .toList());
        });
    }

    /** Reads a holder's whole copy on the caller's thread. */
    private boolean delivers(Custodian holder, Hash commitment) {
        try {
            ChunkSource copy = parts.register().isSelf(holder)
                    ? parts.files().source(commitment)
                    : RemoteChunks.forCopy(parts, holder.node(), commitment, HolderClient.Patience.ASK_ALL)
                            .blocking();
            AttachmentContent.verify(copy, commitment);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private <T> T await(Steps.FirstStep<T> request) {
        try {
            return parts.runtime().await(request);
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    /** A failure of the disk or a peer, as the application gets it. */
    static LedgerException unavailable(IOException cause) {
        return new LedgerException("the attachment cannot be read or stored: " + cause.getMessage(), cause);
    }

    @Override
    public List<String> warnings() {
        return Stream.of(duties.problems(), parts.files().warnings(), duties.warnings())
                .flatMap(Collection::stream)
                .distinct()
                .toList();
    }

    @Override
    public AttachmentUsage usage() {
        return new AttachmentUsage(
                parts.files().all().size(),
                parts.files().bytes(),
                unnamed.all().size(),
                unnamed.oldestAge(parts.link().now()),
                duties.missingHere(),
                duties.missingElsewhere(),
                duties.openOrders(),
                duties.problems().stream().findFirst());
    }

    @Override
    public void close() {
        parts.runtime().close();
    }
}
