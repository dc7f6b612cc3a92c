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
import org.tallystick.internal.attachment.AttachmentLink;
import org.tallystick.internal.attachment.WitnessNote;
import org.tallystick.internal.chain.Backup;
import org.tallystick.internal.peers.NodePermissioning;
import org.tallystick.internal.query.QueryService;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.spi.transport.MessageKind;

/** Links the attachments to the node that a supervisor has open. They outlive a node that is reopened. */
final class NodeAttachmentLink implements AttachmentLink, WitnessNote {

    private static final Bytes NOTE_KEY = Bytes.utf8("attachments");

    private final NodeSupervisor owner;
    private final Ledger ledger;
    private final Optional<Projection> projection;

    NodeAttachmentLink(NodeSupervisor owner, Ledger ledger, Optional<Projection> projection) {
        this.owner = owner;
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
    public boolean isRunning() {
        return owner.healthOfNode().isRunning();
    }

    @Override
    public BlockRef head() {
        return ledger.head();
    }

    @Override
    public Optional<Hash> hashAt(long height) {
        NodeParts node = owner.node();
        return node.queries().readHere(() -> node.chain().reader().hash(height));
    }

    @Override
    public long finalTransactions() {
        return owner.meters().transactions.get();
    }

    @Override
    public ValidatorSet validators() {
        return ledger.config().validators();
    }

    @Override
    public boolean hasRegister() {
        return ledger.state().schemas().containsKey(AttachmentsContract.ID.name());
    }

    @Override
    public boolean hasMembers() {
        return ledger.genesis().lists(MembersContract.ID);
    }

    @Override
    public <R> R query(Query<R> query) {
        ContractCodec codec = ledger.state().codec(query.getClass());
        return owner.node().queries().queryHere(codec.id(), codec.encode(query)).answerTo(query, ledger.state());
    }

    @Override
    public Optional<AccountRecord> keysOf(AccountId account) {
        QueryService queries = owner.node().queries();
        return queries.readHere(() -> queries.keysOf(account));
    }

    @Override
    public CompletableFuture<Void> call(Signer sender, Call<?> call, Duration validFor) {
        return ledger.account(sender).call(call, validFor).thenAccept(CallResult::resultOrThrow);
    }

    @Override
    public Optional<Projection.Erased> projectedErasures() {
        return projection.map(Projection::erased);
    }

    @Override
    public boolean send(NodeId to, byte[] payload) {
        return owner.node().peerNetwork().send(to, MessageKind.ATTACHMENT, payload);
    }

    @Override
    public boolean isKnownNode(NodeId peer) {
        NodePermissioning permissioning = owner.node().permissioning();
        return permissioning.isListed(peer) || permissioning.isOfValidator(peer);
    }

    @Override
    public WitnessNote note() {
        return this;
    }

    @Override
    public Optional<byte[]> read() {
        return Optional.ofNullable(owner.node().store().get(ColumnFamily.META, NOTE_KEY.toArray()));
    }

    @Override
    public void write(byte[] value) throws IOException {
        put(NOTE_KEY, value);
    }

    @Override
    public boolean markFirstUse() throws IOException {
        boolean isFirst = owner.node().store().get(ColumnFamily.META, Backup.USED_BY_HOLDER.toArray()) == null;
        if (isFirst) {
            put(Backup.USED_BY_HOLDER, new byte[] {1});
        }
        return isFirst;
    }

    private void put(Bytes key, byte[] value) throws IOException {
        try {
            owner.node().store().commit(new WriteBatch().put(ColumnFamily.META, key.toArray(), value));
        } catch (StorageException e) {
            throw new IOException("the node's store of blocks is unavailable", e);
        }
    }
}
