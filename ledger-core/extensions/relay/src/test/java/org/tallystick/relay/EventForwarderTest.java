package org.tallystick.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.Bookmark;
import org.tallystick.bridge.BridgeContract.Delivery;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.testkit.MockSigner;

/** Single rounds of a forwarder, with a fault between or within them. A new forwarder simulates a relay after a crash. */
class EventForwarderTest {
    private final RelayedLedger source = new RelayedLedger(new Outbox());
    private final RelayedLedger target = new RelayedLedger(new Letterbox());
    private final RelayStatus status = new RelayStatus("delft");
    private final RelaySource reader = new RelaySource(source.ledger);
    private final RelayTarget writer =
            new RelayTarget(target.ledger, target.ledger.account(MockSigner.numbered(1)), "delft");
    private final List<RelayRoute> routes = List.of(RelayRoute.of(
            new RelayRoute.Names(new ContractId("outbox"), new ContractId("inbox"), "Receive"),
            target.ledger.state().schemas()));
    private final EventForwarder carrier = new EventForwarder(writer, status);

    @BeforeEach
    void register() {
        target.register(source, Duration.ZERO, Duration.ofDays(30));
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private Duration round(EventForwarder of) {
        return of.forward(reader, routes, route -> new ClientUpdater(writer).proveForm(reader, route));
    }

    private void setBookmark(Bookmark bookmark) {
        CanonicalWriter id = new CanonicalWriter(128)
                .hash(source.ledger.chainId())
                .text("outbox")
                .text("inbox")
                .text("Receive");
        writer.call(new BridgeContract.SetBookmark(Sha256.hash(id.toBytes()), bookmark));
    }

    @Test
    void aRoundThatBreaksOffPassesNoEvent() {
        source.send(target, 1);
        assertThatThrownBy(() -> carrier.forward(reader, routes, route -> {
                    throw new LedgerException("the target is away");
                }))
                .hasMessage("the target is away");
        assertThat(writer.transactionsSent()).isZero();

        round(carrier);

        assertThat(target.countOf(1)).isOne();
    }

    @Test
    void eventsForOthersCostTheRelayNothingAndNeitherDoesARestart() {
        source.send(target, 1);
        round(carrier);
        long sent = writer.transactionsSent();
        source.send(source, 2, 3);

        assertThat(round(carrier)).isPositive();
        round(new EventForwarder(writer, status));

        assertThat(writer.transactionsSent()).isEqualTo(sent);
    }

    @Test
    void aProblemOfAllEventsCostsOneCallARound() {
        source.send(target, 0);
        round(carrier);
        AccessContract.Halt halt = new AccessContract.Halt(
                "", "leak", target.ledger.head().timestamp().plus(Duration.ofDays(1)));
        target.decide(new AccessContract.Stop(new AccessContract.Veto("inbox", ""), halt));
        source.send(target, 1, 2, 3);
        assertThatThrownBy(() -> round(carrier)).hasMessageContaining("stopped");
        long sent = writer.transactionsSent();

        assertThatThrownBy(() -> round(carrier)).hasMessageContaining("stopped");

        assertThat(writer.transactionsSent()).isEqualTo(sent + 1);
    }

    @Test
    void aBookmarkOfAnotherBranchMakesItBeginAgain() {
        source.send(target, 1);
        setBookmark(new Bookmark(source.ledger.head().height(), Hash.fromHex("11".repeat(32)), List.of()));

        round(carrier);

        assertThat(target.countOf(1)).isOne();
    }

    @Test
    void aBookmarkWithoutAHashIsNotTrusted() {
        source.send(target, 1);
        setBookmark(new Bookmark(source.ledger.head().height(), Hash.ZERO, List.of()));

        round(carrier);

        assertThat(target.countOf(1)).isOne();
    }

    @Test
    void aBookmarkBeyondTheSourcesLastBlockIsAWarningAndNoSilentWait() {
        source.send(target, 1);
        setBookmark(new Bookmark(source.ledger.head().height() + 1, Hash.fromHex("11".repeat(32)), List.of()));

        round(carrier);
        assertThat(status.warnings()).singleElement().asString().contains("has handled block");

        source.send(target, 2);
        round(carrier);
        assertThat(status.warnings()).isEmpty();
        assertThat(List.of(target.countOf(1), target.countOf(2))).containsOnly(1L);
    }

    /** A node that catches up after a recovery passes the bookmark's height at any moment. */
    @Test
    void aBookmarkOfAnotherBranchIsNoticedWhenTheSourcePassesItWithinARound() {
        source.send(target, 1);
        setBookmark(new Bookmark(source.ledger.head().height(), Hash.fromHex("11".repeat(32)), List.of()));
        source.send(target, 2);
        LedgerChain behind = stubbing(
                LedgerChain.class,
                source.ledger.chain(),
                "blockHash",
                CompletableFuture.completedFuture(Optional.empty()));
        RelaySource catchingUp = new RelaySource(stubbing(Ledger.class, source.ledger, "chain", behind));

        carrier.forward(catchingUp, routes, route -> new ClientUpdater(writer).proveForm(reader, route));
        round(carrier);

        assertThat(List.of(target.countOf(1), target.countOf(2))).containsOnly(1L);
    }

    static <T> T stubbing(Class<T> type, T real, String methodName, Object queryResult) {
        InvocationHandler handler = (proxy, method, arguments) ->
                method.getName().equals(methodName) ? queryResult : method.invoke(real, arguments);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void parkedEventsThatDoNotExistHoldUpNoOther() {
        Hash real = source.ledger
                .account(MockSigner.numbered(2))
                .callForOutcome(new Outbox.Send(target.ledger.chainId(), List.of(1L)))
                .join()
                .receiptOrThrow()
                .transactionId();
        List<Delivery> parked = List.of(
                new Delivery(Hash.ZERO, 0, 0),
                new Delivery(real, 7, 0),
                new Delivery(real, -1, 0),
                new Delivery(real, 0, 9));
        setBookmark(new Bookmark(0, Hash.ZERO, parked));

        round(carrier);

        assertThat(target.countOf(1)).isOne();
        assertThat(status.warnings()).singleElement().asString().contains("parked events, 1 in all");
    }
}
