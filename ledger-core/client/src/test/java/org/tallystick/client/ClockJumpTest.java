package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.store.InMemoryAttachments;

/** A sole validator's clock is a month ahead for one write, and is then corrected. Ledger time stays ahead, and barely advances. */
class ClockJumpTest extends RemoteFixture {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Duration SHORT = Duration.ofSeconds(1);

    private final AdjustableClock clock = new AdjustableClock();

    private LedgerBuilder town() {
        return Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1))
                .clock(clock);
    }

    private void openPublicTown() {
        first.publicScope("");
        open(town());
    }

    private void writeAMonthAhead() {
        clock.setAhead(MONTH);
        Town.call(node, grant(0));
        clock.setAhead(Duration.ZERO);
        assertThat(node.head().timestamp()).isAfter(Instant.now().plus(MONTH.minusHours(1)));
    }

    private RemoteLedger signIn(boolean trustsGateways) {
        RemoteLedger.Builder builder = builder(first.uri()).signIn(MUNICIPALITY);
        return keep((trustsGateways ? builder.trustGateways() : builder).connect());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oldAndNewClientsAreServedAtOnce(boolean trustsGateways) {
        open(town());
        RemoteLedger caller = signIn(trustsGateways);
        RemoteLedger appender = signIn(trustsGateways);
        BlockingQueue<FinalEvent<Grants.Given>> events = new LinkedBlockingQueue<>();
        CompletableFuture<Void> ended = caller.subscribe(Grants.Given.class, ChainCursor.START, events::add)
                .ended();
        // Recent receipts replace the reads of lanes, so these clients sign before they learn of the jump.
        caller.account(MUNICIPALITY).call(grant(1)).join();
        appender.log("l").as(appender.account(MUNICIPALITY)).append("before").join();

        writeAMonthAhead();

        appender.log("l").as(appender.account(MUNICIPALITY)).append("after").join();
        signIn(trustsGateways).account(MUNICIPALITY).call(grant(2)).join();
        caller.account(MUNICIPALITY).call(grant(3)).join();
        assertThat(executed(node)).containsExactly(1L, 0L, 2L, 3L);
        assertThat(caller.query(new LogContract.SizeOf("l")).join()).isEqualTo(2);
        await().until(() -> events.size() == 4 || ended.isDone());
        assertThat(ended).isNotDone();
        assertThat(events).extracting(event -> event.event().note()).containsExactly("1", "0", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void aSubscriptionOutlastsAGatewayWhoseClockIsWrong(int daysAhead) {
        open(town());
        Town.call(node, grant(1));
        AtomicInteger requests = new AtomicInteger();
        RemoteLedger reader = keep(builder(first.uri())
                .signIn(MUNICIPALITY)
                .trustGateways()
                .headers(gateway -> Map.of("request-number", Integer.toString(requests.incrementAndGet())))
                .connect());
        BlockingQueue<FinalEvent<Grants.Given>> events = new LinkedBlockingQueue<>();
        reader.account(MUNICIPALITY).call(grant(2)).join();

        clock.setAhead(Duration.ofDays(daysAhead));
        int before = requests.get();
        CompletableFuture<Void> ended = reader.subscribe(Grants.Given.class, ChainCursor.START, events::add)
                .ended();
        await().until(() -> requests.get() > before + 4 || ended.isDone());
        clock.setAhead(Duration.ZERO);

        await().until(() -> events.size() == 2 || ended.isDone());
        assertThat(ended).isNotDone();
    }

    @Test
    void aCallThatWasSignedBeforeTheJumpIsSignedAgainAndRunsOnce() throws IOException {
        openPublicTown();
        FaultyProxy proxy = proxy(first);
        proxy.once("transactions", request -> {
            writeAMonthAhead();
            request.pass();
        });

        connect(proxy.uri()).account(FAMILY).call(grant(1)).join();

        assertThat(executed(node)).containsExactly(0L, 1L);
    }

    @Test
    void aClientDepositsAnAttachmentThatCanBeRead() {
        InMemoryAttachments disk = new InMemoryAttachments();
        open(town().attachments(disk, disk));
        Deposit.DataClass benefits = new Deposit.DataClass("Town hall", "benefits");
        Town.decide(
                node,
                new AttachmentRecords.SetClass(
                        benefits, 1, 0, List.of(node.nodeId().key())));
        writeAMonthAhead();
        Attachment<Grants.Bill> bill = Attachment.of(new Grants.Bill("Saartje", Blob.of(Bytes.utf8("scan"))))
                .about(Town.id(MUNICIPALITY))
                .keptFor("Town hall");

        Hash commitment = signIn(false)
                .account(MUNICIPALITY)
                .call(new Grants.Prove(bill))
                .join()
                .value();

        assertThat(node.attachments()
                        .read(commitment, Town.id(MUNICIPALITY), "")
                        .as(Grants.Bill.class)
                        .name())
                .isEqualTo("Saartje");
    }

    @Test
    void aFalseExpiryDoesNotRunACallTwice() throws IOException {
        openPublicTown();
        FaultyProxy liar = proxy(first);
        SubmitResult expired = new SubmitResult.Rejected(new Rejection(Rejection.Reason.EXPIRED, "a lie"));
        liar.once("transactions", request -> {
            request.forward();
            writeAMonthAhead();
            request.forge(out -> WireCodec.write(expired, out));
        });

        connect(liar.uri()).account(FAMILY).call(grant(1)).join();

        assertThat(executed(node)).containsExactly(1L, 0L);
    }

    @Test
    void aRestartedNodeServesClientsAndReportsHowFarLedgerTimeIsAhead() {
        try (Ledger before = town().open()) {
            node = before;
            writeAMonthAhead();
        }
        open(town());

        signIn(false).account(MUNICIPALITY).call(grant(1)).join();

        await().untilAsserted(() -> assertThat(node.health().findings())
                .anySatisfy(finding -> assertThat(finding.text()).contains("Ledger time is 30 days ahead")));
    }

    @Test
    void aGatewayCannotExtendAValidityWithAnUnprovenTime() throws IOException {
        openPublicTown();
        Town.call(node, grant(0));
        BlockRef head = node.head();
        BlockRef late = new BlockRef(
                head.height(), head.hash(), head.stateRoot(), head.timestamp().plus(MONTH));
        FaultyProxy liar = proxy(first);
        liar.on(
                "lanes",
                request -> request.respond(200, WireCodec.encode(out -> {
                    CanonicalWriter rest =
                            out.part(start -> WireCodec.write(new WireCodec.Envelope(node.chainId(), late, 0), start));
                    WireCodec.write(new WireCodec.LanePosition(head.height(), 0), rest);
                })));

        SignedTransaction signed = connect(liar.uri())
                .account(FAMILY)
                .signTransaction(LogContract.ID, Bytes.EMPTY)
                .join();

        assertThat(liar.paths).contains("proofs");
        assertThat(Instant.ofEpochMilli(signed.body().validUntil()))
                .isBefore(Instant.now().plusSeconds(61));
    }

    @Test
    void callsEndInRealTimeWhileLedgerTimeStandsStill() throws IOException {
        openPublicTown();
        writeAMonthAhead();
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connect(proxy.uri());
        client.account(FAMILY).call(grant(1)).join();
        SubmitResult busy = new SubmitResult.Rejected(new Rejection(Rejection.Reason.BUSY, "always busy"));
        proxy.on(
                "transactions",
                request -> request.respond(200, WireCodec.encode(out -> {
                    CanonicalWriter rest = out.part(
                            start -> WireCodec.write(new WireCodec.Envelope(node.chainId(), node.head(), 0), start));
                    WireCodec.write(busy, rest);
                })));
        AccountClient account = client.account(FAMILY).withValidity(SHORT);

        assertThat(account.callForOutcome(grant(2)).join().submitted()).isInstanceOf(SubmitResult.Indeterminate.class);
        assertThatThrownBy(client.log("l").as(account).append("entry")::join).hasMessageContaining("always busy");
    }

    @Test
    void aNodeGivesUpOnAParkedTransactionInRealTime() {
        open(town());
        writeAMonthAhead();
        Transaction parked = Transaction.builder(node.chainId(), Town.id(FAMILY))
                .laneAndSequence(0, 1)
                .validUntil(node.now().plus(SHORT))
                .call(new Grants().id(), node.state().codec(Grants.Give.class).encode(grant(1)))
                .build();

        CompletableFuture<SubmitResult> result = node.submitForOutcome(TransactionCodec.sign(parked, List.of(FAMILY)));

        assertThat(result)
                .succeedsWithin(Duration.ofSeconds(30))
                .isInstanceOfSatisfying(
                        SubmitResult.Indeterminate.class,
                        unknown -> assertThat(unknown.reason()).contains("ledger time is ahead"));
    }
}
