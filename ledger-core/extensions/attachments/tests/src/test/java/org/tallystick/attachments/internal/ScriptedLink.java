package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Projection;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Query;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasks;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.DueFor;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCause;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawalsAfter;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.testkit.MockSigner;

/** A node with a register that a test writes by hand. It shows what no honest simulated ledger does. */
final class ScriptedLink implements AttachmentLink {

    static final Signer SELF = MockSigner.numbered(1);
    static final Signer OTHER_CUSTODIAN = MockSigner.numbered(2);
    static final DataClass BENEFITS = new DataClass("town", "benefits");
    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    static final Custodian TOWN = new Custodian(SELF.publicKey(), "town", Optional.empty());
    static final Custodian ARCHIVE = new Custodian(OTHER_CUSTODIAN.publicKey(), "archive", Optional.empty());

    /** The calls submitted by the node. Each is finalized immediately in its own block. */
    final List<Call<?>> calls = new ArrayList<>();

    /** The messages that the node has sent. */
    final Queue<byte[]> sent = new ArrayDeque<>();

    Optional<Projection.Erased> projection = Optional.empty();
    final Map<Hash, Registration> entries = new HashMap<>();
    final List<Withdrawal> withdrawals = new ArrayList<>();
    final List<Custodian> custodians = new ArrayList<>(List.of(TOWN, ARCHIVE));
    Instant clock = NOW;

    /** The host's clock, if it differs from ledger time. */
    Optional<Instant> hostClock = Optional.empty();

    Instant blockTime = NOW;
    boolean isInvited = true;
    boolean isStoreUnused = true;

    /** While true, no call becomes final. */
    boolean isStalled;

    /** The organisations with an erasure that is due. */
    List<String> due = List.of();

    long transactionsOfOthers;
    int ordersRead;

    private final List<Hash> blocks = new ArrayList<>(List.of(Sha256.hash(Bytes.utf8("genesis"))));
    private final List<ErasureOrder> orders = new ArrayList<>();
    private CheckIn lastCheckIn = new CheckIn(StoreMark.NONE, false, List.of());
    private long confirmed;
    private int blocksEver;

    private void addBlock() {
        blocks.add(Sha256.hash(Bytes.utf8("block " + ++blocksEver)));
    }

    /** Makes the node a custodian in a new block. */
    void invite() {
        isInvited = true;
        addBlock();
    }

    /** Activates an order in a new block. */
    ErasureOrder order(Custodian... custodians) {
        return orderFor(Sha256.hash(Bytes.utf8("attachment " + blocksEver)), custodians);
    }

    /** The same for an attachment. */
    ErasureOrder orderFor(Hash commitment, Custodian... custodians) {
        addBlock();
        long turn = orders.size() + 1L;
        BlockRef block = head();
        orders.add(new ErasureOrder(
                turn,
                ErasureCause.ORGANISATION,
                NOW,
                NOW,
                OrderStatus.ACTIVE,
                turn,
                block.hash(),
                block.height(),
                NOW,
                List.of(commitment),
                List.of(custodians)));
        return orders.get(orders.size() - 1);
    }

    /** Loses all blocks, as a recovery from an old backup does. */
    void loseHistory() {
        blocks.subList(1, blocks.size()).clear();
        orders.clear();
        lastCheckIn = new CheckIn(StoreMark.NONE, false, List.of());
        confirmed = 0;
    }

    long confirmed() {
        return confirmed;
    }

    @Override
    @SuppressWarnings("unchecked") // each result has the type declared by its query
    public <R> R query(Query<R> query) {
        if (query instanceof CustodianTasksOf) {
            Totals totals = new Totals(0, orders.size(), orders.size());
            Optional<Long> turn = isInvited ? Optional.of(confirmed) : Optional.empty();
            return (R) new CustodianTasks(totals, turn, lastCheckIn.store(), lastCheckIn.holdsFor(), 0);
        } else if (query instanceof OrderInTurn order) {
            ordersRead++;
            return (R) Optional.of(orders.get((int) order.turn() - 1));
        } else if (query instanceof RulesOf) {
            return (R) new ClassRules(1, 0, List.copyOf(custodians), List.of(), List.of());
        } else if (query instanceof EntryOf wanted) {
            return (R) Optional.ofNullable(entries.get(wanted.commitment()));
        } else if (query instanceof EntriesFrom from) {
            return (R) entries.values().stream().skip(from.number()).toList();
        } else if (query instanceof WithdrawalsAfter after) {
            return (R) withdrawals.stream().skip(after.number()).limit(1).toList();
        } else if (query instanceof DueFor) {
            return (R) due;
        }
        throw new AssertionError("not scripted: " + query);
    }

    @Override
    public CompletableFuture<Void> call(Signer sender, Call<?> call, Duration validFor) {
        if (isStalled) {
            return CompletableFuture.failedFuture(new IOException("the call has expired"));
        }
        calls.add(call);
        addBlock();
        if (call instanceof CheckIn checkIn) {
            lastCheckIn = checkIn;
        } else if (call instanceof Confirm confirm) {
            confirmed = confirm.upTo();
        }
        return IoFutures.done();
    }

    @Override
    public BlockRef head() {
        return new BlockRef(blocks.size() - 1L, blocks.get(blocks.size() - 1), Hash.ZERO, blockTime);
    }

    @Override
    public Optional<Hash> hashAt(long height) {
        return height < blocks.size() ? Optional.of(blocks.get((int) height)) : Optional.empty();
    }

    @Override
    public ValidatorSet validators() {
        return new ValidatorSet(
                0,
                custodians.stream()
                        .map(custodian -> validator(custodian, 11 + custodians.indexOf(custodian)))
                        .toList());
    }

    private static Validator validator(Custodian custodian, int votingKey) {
        return new Validator(
                custodian.organisation(), MockSigner.numbered(votingKey).publicKey(), new NodeId(custodian.node()));
    }

    @Override
    public Optional<Projection.Erased> projectedErasures() {
        return projection;
    }

    @Override
    public boolean send(NodeId to, byte[] payload) {
        return sent.add(payload);
    }

    @Override
    public Hash chainId() {
        return Hash.ZERO;
    }

    @Override
    public Instant now() {
        return clock;
    }

    @Override
    public Instant hostTime() {
        return hostClock.orElse(clock);
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    @Override
    public long finalTransactions() {
        return calls.size() + transactionsOfOthers;
    }

    @Override
    public boolean hasRegistry() {
        return true;
    }

    @Override
    public boolean hasMembers() {
        return false;
    }

    @Override
    public Optional<AccountRecord> keysOf(AccountId account) {
        return Optional.empty();
    }

    @Override
    public boolean isKnownNode(NodeId peer) {
        return true;
    }

    @Override
    public VolumeMarkerRecord markerRecord() {
        return VolumeMarkerRecord.NONE;
    }

    @Override
    public boolean markFirstUse() {
        boolean isFirst = isStoreUnused;
        isStoreUnused = false;
        return isFirst;
    }
}
