package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/** No fault and no lie of a gateway executes a call twice. */
class RemoteCallsTest extends RemoteFixture {
    private static Consumer<CanonicalWriter> rejection(Rejection.Reason reason) {
        return out -> WireCodec.write(new SubmitResult.Rejected(new Rejection(reason, "a lie")), out);
    }

    @Test
    void twoClientsOfOneAccountMakeParallelCallsWhileAGatewayStops() {
        first.publicScope("client");
        second.publicScope("client");
        open(Town.node(directory));
        List<CompletableFuture<CallOutcome<Long>>> calls = new ArrayList<>();
        RemoteLedger one = connect(first.uri(), second.uri());
        RemoteLedger other = connect(second.uri(), first.uri());
        calls.addAll(callInParallel(one, 0, 500));
        calls.addAll(callInParallel(other, 500, 1_000));
        calls.get(200).join();
        first.close();

        assertThat(resultsOf(calls)).isEqualTo(range(0, 1_000));
        assertThat(executed(node).stream().sorted()).isEqualTo(range(0, 1_000));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsThatMustShareTheirLanesBothFinish(boolean trustsGateways) {
        first.publicScope("client");
        Parameters twoLanes = Parameters.DEFAULT.toBuilder().maxLanes(2).build();
        open(Town.node(directory, genesis -> genesis.parameters(twoLanes)));
        RemoteLedger.Builder builder = trustsGateways ? builder(first.uri()).trustGateways() : builder(first.uri());
        RemoteLedger one = keep(builder.connect());
        RemoteLedger other = keep(builder.connect());
        List<CompletableFuture<CallOutcome<Long>>> calls = new ArrayList<>(callInParallel(one, 0, 10));
        calls.addAll(callInParallel(other, 10, 20));

        assertThat(resultsOf(calls)).isEqualTo(range(0, 20));
        assertThat(executed(node).stream().sorted()).isEqualTo(range(0, 20));
    }

    @Test
    void aLostOrGarbledResponseIsRecoveredWithTheSameTransaction() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        AccountClient account = connect(proxy.uri(), second.uri()).account(FAMILY);
        AccountClient alone = connect(proxy.uri()).account(MUNICIPALITY);

        proxy.once("transactions", FaultyProxy.ProxiedRequest::forward);
        assertThat(alone.call(grant(0)).join().value()).isEqualTo(0);
        proxy.once("transactions", request -> {
            request.forward();
            request.respond(502, Bytes.utf8("<html>Bad gateway"));
        });
        assertThat(alone.call(grant(1)).join().value()).isEqualTo(1);
        proxy.once(
                "transactions",
                request -> request.respond(200, request.forward().slice(0, 150)));
        assertThat(account.call(grant(2)).join().value()).isEqualTo(2);
        assertThat(executed(node)).isEqualTo(range(0, 3));
    }

    @Test
    void aGatewayThatExecutesACallAndDeniesItDoesNotGetASecondTransaction() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        AccountClient account = connect(proxy.uri()).account(FAMILY);
        List<Consumer<CanonicalWriter>> lies = new ArrayList<>();
        Stream.of(Rejection.Reason.values()).map(RemoteCallsTest::rejection).forEach(lies::add);
        lies.add(out -> WireCodec.write(new SubmitResult.Dropped(Hash.ZERO, "a lie"), out));

        for (int order = 0; order < lies.size(); order++) {
            Consumer<CanonicalWriter> lie = lies.get(order);
            proxy.once("transactions", request -> request.forge(lie));
            account.callForOutcome(grant(order)).join();
        }
        assertThat(executed(node)).isEqualTo(range(0, lies.size()));
    }

    @Test
    void aConflictNeedsAProofForItsOwnSequenceNumber() throws Exception {
        openPublic();
        FaultyProxy proxy = proxy(first);
        AccountClient account = connect(proxy.uri()).account(FAMILY);
        Hash earlier = account.call(grant(0)).join().receipt().transactionId();
        Proof genuine = node.prove(ProofRequest.transaction(earlier)).join().resultOrThrow();
        AtomicReference<SignedTransaction> sent = new AtomicReference<>();
        proxy.on("transactions", request -> {
            sent.set(TransactionCodec.decode(request.body()));
            request.forge(rejection(Rejection.Reason.SEQUENCE_USED));
        });

        proxy.on(
                "sequence-proofs",
                request -> request.forge(out -> WireCodec.write(new ProofResult.Created(genuine), out)));
        assertThat(account.callForOutcome(grant(1)).join().submitted()).isInstanceOf(SubmitResult.Indeterminate.class);

        proxy.on(
                "sequence-proofs",
                request -> request.forge(out -> WireCodec.write(withRival(genuine, sent.get()), out)));
        assertThat(account.callForOutcome(grant(2)).join().submitted())
                .isInstanceOfSatisfying(
                        SubmitResult.Indeterminate.class,
                        unknown -> assertThat(unknown.reason()).contains("BAD_CLAIM"));
        assertThat(executed(node)).isEqualTo(range(0, 3));
    }

    /** Claims that a certified block has another transaction with the same sequence number. */
    private ProofResult withRival(Proof genuine, SignedTransaction own) {
        Transaction rival = Transaction.builder(node.chainId(), own.body().sender())
                .laneAndSequence(own.body().lane(), own.body().sequence())
                .validUntil(Instant.EPOCH)
                .call(own.body().contract(), Bytes.EMPTY)
                .resourceLimit(1)
                .build();
        Claim claim = new Claim.Included(0, TransactionCodec.sign(rival, List.of(FAMILY)), List.of());
        return new ProofResult.Created(new Proof(
                genuine.steps(), genuine.attested(), genuine.certificate(), genuine.ancestor(), List.of(claim)));
    }

    @Test
    void aRejectionIsCheckedWithTheOtherGateways() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        proxy.on("transactions", request -> request.forge(rejection(Rejection.Reason.NOT_ADMITTED)));

        assertThat(connect(proxy.uri(), second.uri())
                        .account(FAMILY)
                        .call(grant(0))
                        .join()
                        .value())
                .isZero();
    }

    @Test
    void aRejectionAfterALostResponseIsIndeterminate() throws IOException {
        openPublic();
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connect(proxy.uri());
        proxy.once("transactions", lost -> {
            lost.forward();
            proxy.on("transactions", request -> request.forge(rejection(Rejection.Reason.EXPIRED)));
        });

        SubmitResult.Indeterminate unknown = (SubmitResult.Indeterminate)
                client.account(FAMILY).callForOutcome(grant(0)).join().submitted();
        proxy.on("transactions", FaultyProxy.ProxiedRequest::pass);
        assertThat(client.status(unknown.transactionId()).join()).isInstanceOf(TransactionStatus.Final.class);
    }

    @Test
    void aStaleSequenceNumberIsResolvedHoweverOldItIs() throws IOException {
        openPublic();
        Town.call(node, grant(0));
        FaultyProxy proxy = proxy(first);
        for (long order = 1; node.head().height() < WireCodec.BLOCKS_PER_SEARCH + 2; order++) {
            node.account(FAMILY).callForOutcome(new Grants.Withdraw(-order)).join();
        }
        Town.call(node, grant(1));
        proxy.once("lanes", request -> request.forge(out -> WireCodec.write(new WireCodec.LanePosition(1, 1), out)));

        assertThat(connect(proxy.uri())
                        .account(MUNICIPALITY)
                        .call(grant(2))
                        .join()
                        .value())
                .isEqualTo(2);
        assertThat(executed(node)).isEqualTo(range(0, 3));
        assertThat(proxy.paths).filteredOn("sequence-proofs"::equals).hasSize(2);
    }

    @Test
    void anOutageBeforeSigningIsARejectionThatNamesTheGateway() {
        openPublic();
        RemoteLedger patient = connect(first.uri());
        patient.latestBlock().join(); // loads the classes, so that the short timeout below is enough
        URI address = first.uri();
        RemoteLedger client = connectWithTimeout(Duration.ofSeconds(2), address);
        first.close();

        assertThat(client.account(FAMILY)
                        .withValidity(Duration.ofSeconds(5))
                        .callForOutcome(grant(0))
                        .join()
                        .submitted())
                .isInstanceOfSatisfying(SubmitResult.Rejected.class, rejected -> {
                    assertThat(rejected.rejection().reason()).isEqualTo(Rejection.Reason.NOT_RUNNING);
                    assertThat(rejected.rejection().message()).contains(address.getAuthority());
                });
    }

    @Test
    void feesAreQuotedLimitedAndSponsored() {
        AccountId rich = Town.id(MUNICIPALITY);
        first.publicScope("client");
        open(Town.node(directory)
                .genesis(Genesis.builder("open", BftEngine.NAME, Instant.EPOCH)
                        .validator(new Validator(
                                "Assen",
                                Town.key(11).publicKey(),
                                new NodeId(Town.key(10).publicKey())))
                        .governance(new Governance(
                                List.of(new Governor("Assen", rich, Town.key(12).publicKey())), 1, 1))
                        .economy(Economy.of("TLY", Map.of(rich, Amount.of(1_000_000))))
                        .contract(ContractRefs.of(new Grants()))
                        .build()));
        AccountClient poor = connect(first.uri()).account(FAMILY);

        assertThat(poor.sponsoredBy(rich, MUNICIPALITY)
                        .call(grant(0))
                        .join()
                        .receipt()
                        .fee())
                .hasValueSatisfying(paid -> assertThat(paid.payer()).isEqualTo(rich));
        assertThatThrownBy(poor.callForOutcome(grant(1)).join()::resultOrThrow)
                .hasMessageContaining("INSUFFICIENT_FUNDS");
        assertThatThrownBy(
                        poor.withFeeLimit(Amount.of(1)).callForOutcome(grant(2)).join()::resultOrThrow)
                .hasMessageContaining("FEE_TOO_LOW");
    }
}
