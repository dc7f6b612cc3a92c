package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.Subscription;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.schema.ContractSchema;

/** Nothing that one gateway says keeps the client from using an honest one. */
class DishonestGatewayTest extends RemoteFixture {
    private static final long FALSE_HEIGHT = 1_000_000;

    private final BlockingQueue<String> notes = new LinkedBlockingQueue<>();
    private FaultyProxy liar;

    @BeforeEach
    void openWithALiar() throws IOException {
        openPublic();
        liar = proxy(first);
        connect(liar.uri()).account(FAMILY).call(grant(0)).join(); // loads the classes, for the short timeout
    }

    private RemoteLedger connectToBoth() {
        return connectWithTimeout(Duration.ofSeconds(3), liar.uri(), second.uri());
    }

    private Subscription subscribe(RemoteLedger client) {
        return keep(client.subscribe(
                Grants.Given.class,
                ChainCursor.START,
                event -> notes.add(event.event().note())));
    }

    /** On a busy machine, a request can reach the short timeout. */
    private static void eventually(Runnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(assertion::run);
    }

    private static void respondWithFalseHeight(FaultyProxy.ProxiedRequest request)
            throws IOException, MalformedException {
        request.forwardsMinHeight = false;
        Bytes response = request.forward();
        WireCodec.Envelope real = WireCodec.readEnvelope(CanonicalReader.of(response));
        BlockRef head =
                new BlockRef(FALSE_HEIGHT, Hash.ZERO, Hash.ZERO, real.head().timestamp());
        Bytes envelope = WireCodec.encode(
                out -> WireCodec.write(new WireCodec.Envelope(real.chainId(), head, real.revision()), out));
        byte[] forged = response.toArray();
        System.arraycopy(envelope.toArray(), 0, forged, 0, envelope.size());
        request.respond(200, Bytes.wrap(forged));
    }

    @Test
    void aFalseHeightDoesNotLockOutAnHonestGateway() {
        liar.on("", DishonestGatewayTest::respondWithFalseHeight);
        RemoteLedger client = connectToBoth();
        liar.on("", request -> {});

        eventually(() -> assertThat(client.latestBlock().join()).isEqualTo(node.head()));
        assertThat(client.account(FAMILY).call(grant(1)).join().value()).isOne();
        ProofRequest ofValue = ProofRequest.value(TokenContract.ID, Bytes.utf8("key"));
        eventually(() -> assertThat(client.proveAndVerify(ofValue).join().subject())
                .isEqualTo(node.head().hash()));
    }

    @Test
    void aGatewayThatRepeatsAFalseHeightDoesNotGetTheRequestsBack() {
        liar.on("", DishonestGatewayTest::respondWithFalseHeight);
        RemoteLedger client = connectToBoth();

        eventually(() -> {
            liar.once("head", request -> request.respond(503, Bytes.utf8("unavailable")));
            assertThat(client.latestBlock().join()).isEqualTo(node.head());
        });
    }

    @Test
    void aFalseConflictLeadsToTheNextGateway() {
        SubmitResult lie = new SubmitResult.Rejected(new Rejection(Rejection.Reason.SEQUENCE_TAKEN, "a lie"));
        WireCodec.Envelope envelope = new WireCodec.Envelope(node.chainId(), node.head(), 0);
        liar.on(
                "transactions",
                request -> request.respond(200, WireCodec.encode(out -> {
                    WireCodec.write(envelope, out);
                    WireCodec.write(lie, out);
                })));

        assertThat(connect(liar.uri(), second.uri())
                        .account(FAMILY)
                        .call(grant(1))
                        .join()
                        .value())
                .isOne();
        assertThat(executed(node)).isEqualTo(range(0, 2));
    }

    @Test
    void aFalseSequenceNumberCostsAtMostOneCall() {
        WireCodec.LanePosition lie = new WireCodec.LanePosition(FALSE_HEIGHT, 3); // the next one is 1
        liar.on("lanes", request -> request.forge(out -> WireCodec.write(lie, out)));
        RemoteLedger client = connect(liar.uri(), second.uri());

        assertThat(client.account(FAMILY)
                        .withValidity(Duration.ofSeconds(3))
                        .callForOutcome(grant(9))
                        .join()
                        .submitted())
                .isNotInstanceOf(SubmitResult.Final.class);
        assertThat(client.account(FAMILY).call(grant(1)).join().value()).isOne();
        assertThat(executed(node)).isEqualTo(range(0, 2));
    }

    @Test
    void aFalseSchemaIsReplacedByThatOfAnotherGateway() throws MalformedException {
        List<ContractSchema> schemas = List.of(
                ContractSchema.parse(new Grants().codec().schema().toJson().replace("\"order\"", "\"forged\"")));
        WireCodec.LedgerDescription lie = new WireCodec.LedgerDescription(node.genesis(), node.config(), schemas);
        liar.on("ledger", request -> request.forge(out -> WireCodec.write(lie, out)));
        RemoteLedger client = connect(liar.uri(), second.uri());

        assertThatThrownBy(() -> client.query(new Grants.Find(0))).hasMessageContaining("differ from the ledger's");
        eventually(() -> assertThat(client.query(new Grants.Find(0)).join()).isPresent());
    }

    @Test
    void aFalseProgressMarkerHidesNoEvent() throws InterruptedException {
        for (long height : new long[] {1, node.head().height() + 1, FALSE_HEIGHT}) {
            liar.on(
                    "receipts",
                    request -> request.respond(200, Bytes.utf8("id: " + height + ".0." + Hash.ZERO + "\n\n")));
            subscribe(connectToBoth());

            assertThat(notes.take()).isEqualTo("0");
        }
    }

    @Test
    void anUnreadableEventDoesNotEndASubscription() throws InterruptedException {
        Receipt real = node.chain().block(1).join().orElseThrow().receipts().get(0);
        String data = real.events().get(0).data().toHex();
        String forged = ReceiptCodec.encode(real).toHex().replace(data, "ff".repeat(data.length() / 2));
        liar.on(
                "receipts",
                request -> request.respond(200, Bytes.utf8("id: 1.1." + Hash.ZERO + "\ndata: 0 " + forged + "\n\n")));
        subscribe(connect(liar.uri(), second.uri()));

        assertThat(notes.take()).isEqualTo("0");
    }

    @Test
    void aForgedPositionEndsASubscriptionInsteadOfStallingIt() throws InterruptedException {
        RemoteLedger client = connectWithTimeout(Duration.ofMillis(500), liar.uri(), second.uri());
        liar.on("", request -> {});
        Subscription forged =
                client.subscribe(Grants.Given.class, ChainCursor.after(FALSE_HEIGHT, Hash.ZERO), event -> {});

        assertThat(refusalOf(forged.ended()::join)).hasMessageContainingAll("BEHIND", "from an earlier position");
        subscribe(connect(second.uri()));
        assertThat(notes.take()).isEqualTo("0");
    }

    @Test
    void aProxyWithoutABackendDoesNotEndASubscription() throws InterruptedException {
        liar.once("receipts", request -> request.respond(404, Bytes.utf8("404 page not found")));
        subscribe(connect(liar.uri()));

        assertThat(notes.take()).isEqualTo("0");
    }

    @Test
    void oneRefusalDoesNotEndASubscriptionDuringAnOutageOfTheOthers() throws Exception {
        FaultyProxy honest = proxy(second);
        RemoteLedger client = connectWithTimeout(Duration.ofSeconds(1), liar.uri(), honest.uri());
        liar.on("receipts", request -> request.respond(409, Bytes.utf8("{\"reason\":\"LOST_HISTORY\"}")));
        honest.on("receipts", request -> {});
        Subscription subscription = subscribe(client);

        Awaitility.await()
                .during(Duration.ofSeconds(2))
                .until(() -> !subscription.ended().isDone());
        honest.on("receipts", FaultyProxy.ProxiedRequest::pass);
        assertThat(notes.take()).isEqualTo("0");
    }
}
