package org.tallystick.internal.node;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.health.HealthReporter;
import org.tallystick.internal.node.peers.NodePermissioning;
import org.tallystick.internal.node.query.QueryService;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.spi.transport.MessageKind;

/** Connects the attachment service to the supervisor's current node. The service survives a node restart. */
final class NodeAttachmentLink implements AttachmentLink, VolumeMarkerRecord {

    private static final Bytes MARKER_KEY = Bytes.utf8("attachments");

    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final HealthReporter healthReporter;
    private final Ledger ledger;
    private final NodeRuntime runtime;
    private final Optional<Projection> projection;

    NodeAttachmentLink(LedgerParts ledgerParts, Ledger ledger, NodeRuntime runtime, Optional<Projection> projection) {
        this.runtime = runtime;
        this.context = ledgerParts.context;
        this.supervisor = ledgerParts.supervisor;
        this.healthReporter = ledgerParts.health;
        this.ledger = ledger;
        this.projection = projection;
    }

    @Override
    public Hash chainId() {
        return ledger.chainId();
    }

    @Override
    public Instant now() {
        return ledger.now();
    }

    @Override
    public Instant hostTime() {
        return Instant.ofEpochMilli(runtime.wallClockMillis());
    }

    @Override
    public boolean isRunning() {
        return healthReporter.healthOfNode().isRunning();
    }

    @Override
    public BlockRef head() {
        return StoredHead.of(ledger);
    }

    @Override
    public Optional<Hash> hashAt(long height) {
        NodeParts node = supervisor.node();
        return node.queries().readInline(() -> node.chain().reader().hash(height));
    }

    @Override
    public long finalTransactions() {
        return context.meters.transactions.get();
    }

    @Override
    public ValidatorSet validators() {
        return ledger.config().validators();
    }

    @Override
    public boolean hasRegistry() {
        return ledger.state().schemas().containsKey(AttachmentsContract.ID.name());
    }

    @Override
    public boolean hasMembers() {
        return ledger.genesis().lists(MembersContract.ID);
    }

    @Override
    public <R> R query(Query<R> query) {
        ContractCodec codec = ledger.state().codec(query.getClass());
        return supervisor
                .node()
                .queries()
                .queryInline(codec.id(), codec.encode(query))
                .answerTo(query, ledger.state());
    }

    @Override
    public Optional<AccountRecord> keysOf(AccountId account) {
        QueryService queries = supervisor.node().queries();
        return queries.readInline(() -> queries.keysOf(account));
    }

    @Override
    public CompletableFuture<Void> call(Signer sender, Call<?> call, Duration validFor) {
        return ledger.account(sender).withValidity(validFor).call(call).thenAccept(CallResult::value);
    }

    @Override
    public Optional<Projection.Erased> projectedErasures() {
        return projection.map(Projection::erased);
    }

    @Override
    public boolean send(NodeId to, byte[] payload) {
        return supervisor.node().peerNetwork().send(to, MessageKind.ATTACHMENT, payload);
    }

    @Override
    public long bulkBytesReceived(NodeId peer) {
        return supervisor.node().peerNetwork().linkStatus(peer).bulkBytesReceived();
    }

    @Override
    public boolean isKnownNode(NodeId peer) {
        NodePermissioning permissioning = supervisor.node().permissioning();
        return permissioning.isListed(peer) || permissioning.isOfValidator(peer);
    }

    @Override
    public VolumeMarkerRecord markerRecord() {
        return this;
    }

    @Override
    public Optional<byte[]> read() {
        return Optional.ofNullable(supervisor.node().store().get(ColumnFamily.META, MARKER_KEY.toArray()));
    }

    @Override
    public void write(byte[] value) throws IOException {
        put(MARKER_KEY, value);
    }

    @Override
    public boolean markFirstUse() throws IOException {
        boolean isFirst = supervisor.node().store().get(ColumnFamily.META, Backup.USED_BY_CUSTODIAN.toArray()) == null;
        if (isFirst) {
            put(Backup.USED_BY_CUSTODIAN, new byte[] {1});
        }
        return isFirst;
    }

    private void put(Bytes key, byte[] value) throws IOException {
        try {
            supervisor.node().store().commit(new WriteBatch().put(ColumnFamily.META, key.toArray(), value));
        } catch (StorageException e) {
            throw new IOException("the node's block store is unavailable", e);
        }
    }
}
