package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Published;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** A closed network on one node, with the organisations assen and breda. Each has an officer and some clerks. */
final class SharedLedger implements AutoCloseable {
    static final int GOVERNOR = 1;
    static final String FOUNDER = "alone";

    /** The officers hold the roles gatekeeper, stopper and controller in their organisation. */
    static final int ASSEN_OFFICER = 100;

    static final int BREDA_OFFICER = 200;

    /** The first of {@link #CLERKS} accounts without a role. */
    static final int ASSEN = 101;

    static final int BREDA = 201;
    static final int CLERKS = 8;

    /** Stores what it is given. */
    public static final class Shelf extends RecordContract {
        /** Stores bytes under a number. */
        public record Put(
                long number, @Published @MaxBytes(20_000) Bytes data) implements Call<Void> {}

        /** Removes them. */
        public record Take(long number) implements Call<Void> {}

        /** Reverts. */
        public record Fail(@Published @MaxBytes(20_000) Bytes data) implements Call<Void> {}

        /** Reads the state a number of times. */
        public record Browse(int times) implements Call<Void> {}

        /** The reason of {@link Fail}. */
        public record Failed() implements Reason {}

        private final StateMap<Long, Bytes> items = unorderedTable("items", Long.class, Bytes.class);

        Shelf() {
            super("shelf", 1);
            voidCall(Put.class, (put, context) -> items.put(context, put.number(), put.data()));
            voidCall(Take.class, (take, context) -> items.remove(context, take.number()));
            voidCall(Fail.class, (fail, context) -> {
                throw new ContractRevert(new Failed());
            });
            voidCall(Browse.class, (browse, context) -> {
                for (int i = 0; i < browse.times(); i++) {
                    items.get(context, 0L);
                }
            });
        }
    }

    /** A separate contract, because the block after a slow call omits that call's contract. */
    public static final class Barrier extends RecordContract {
        /** Blocks execution until the test releases it. */
        public record Pause() implements Call<Void> {}

        final CompletableFuture<Void> paused = new CompletableFuture<>();
        final CompletableFuture<Void> resumed = new CompletableFuture<>();

        Barrier() {
            super("barrier", 1);
            voidCall(Pause.class, (pause, context) -> {
                paused.complete(null);
                resumed.join();
            });
        }
    }

    final Shelf shelf = new Shelf();
    final Ledger ledger;
    private final Barrier barrier = new Barrier();

    SharedLedger(MempoolLimits limits, RecordContract... further) {
        this(Parameters.DEFAULT.protocol(), limits, further);
        admit("assen", ASSEN_OFFICER);
        admit("breda", BREDA_OFFICER);
    }

    /** Opens a ledger whose only organisation is that of its validator, {@link #FOUNDER}, which has no accounts yet. */
    SharedLedger(int protocol, MempoolLimits limits, RecordContract... further) {
        Duration viewTimeout = Duration.ofSeconds(10); // the maximum, since it is also the deadline of a pause
        SoloLedger solo = new SoloLedger()
                .parameters(Parameters.DEFAULT.toBuilder()
                        .protocol(protocol)
                        .viewTimeout(viewTimeout, viewTimeout)
                        .build())
                .contract(shelf)
                .contract(barrier)
                .limits(limits);
        List.of(further).forEach(solo::contract);
        BuiltInContracts.with(new GovernanceContract()).stream()
                .filter(contract -> !List.of("fees", "staking", "token")
                        .contains(contract.id().name()))
                .forEach(solo::contract);
        Governor governor = new Governor(
                "chair", id(GOVERNOR), PrivateKey.fromSeed(new byte[32]).publicKey());
        ledger = SoloLedger.open(
                solo.governance(new Governance(List.of(governor), 1, 1)).config(), Retention.ARCHIVE);
    }

    void admit(String name, int officer) {
        List<Call<?>> calls = new ArrayList<>(List.of(new MembersContract.AdmitOrganisation(name)));
        for (int account = officer; account <= officer + CLERKS; account++) {
            calls.add(new MembersContract.AdmitAccount(name, id(account)));
        }
        for (String role :
                List.of(MembersContract.GATEKEEPER, AccessContract.STOPPER, AttachmentsContract.CONTROLLER)) {
            calls.add(new AccessContract.Grant(
                    new AccessContract.Holder(role, id(officer), name), AccessContract.Terms.UNLIMITED));
        }
        decide(calls.toArray(Call<?>[]::new));
    }

    static AccountId id(int account) {
        return AccountCodec.idOf(MockSigner.numbered(account).publicKey());
    }

    static Bytes bytes(int size) {
        return Bytes.wrap(new byte[size]);
    }

    static AccessContract.Stop stopBy(String organisation) {
        return new AccessContract.Stop(
                new AccessContract.Veto("shelf", organisation),
                new AccessContract.Halt(
                        "", "leak", Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MILLIS)));
    }

    AccountClient as(int account) {
        return ledger.account(MockSigner.numbered(account));
    }

    /** The one governor decides on calls. */
    void decide(Call<?>... calls) {
        as(GOVERNOR)
                .callForOutcome(
                        new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                .join()
                .resultOrThrow();
    }

    /** The quota of an account's organisation, then its own. */
    List<QuotaUse> quotas(int account) {
        return ledger.query(new QuotaOf(id(account))).join();
    }

    SignedTransaction sign(int account, int lane, long sequence, Call<?> call, Instant validUntil) {
        ContractCodec codec = ledger.state().codec(call.getClass());
        Transaction body = Transaction.builder(ledger.chainId(), id(account))
                .laneAndSequence(lane, sequence)
                .validUntil(validUntil)
                .call(codec.id(), codec.encode(call))
                .build();
        return TransactionCodec.sign(body, List.of(MockSigner.numbered(account)));
    }

    /** Submits a call once, at a place of the test's choice. */
    CompletableFuture<SubmitResult> submit(int account, int lane, long sequence, Call<?> call) {
        return ledger.submitForOutcome(
                sign(account, lane, sequence, call, Instant.now().plusSeconds(600)));
    }

    /** Keeps the node from making blocks until {@link #resume}. */
    void pause() {
        var unused = submit(BREDA + CLERKS - 1, 999, 0, new Barrier.Pause());
        barrier.paused.join();
    }

    void resume() {
        barrier.resumed.complete(null);
    }

    @Override
    public void close() {
        resume();
        ledger.close();
    }
}
