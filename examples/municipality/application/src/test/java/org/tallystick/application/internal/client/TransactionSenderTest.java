package org.tallystick.application.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract;
import org.tallystick.application.internal.ScriptedGateway;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

class TransactionSenderTest {
    private static final String NEXT =
            "{'lane':0,'sequence':'0','validUntil':'2030-01-01T00:00:00Z','resourceLimit':'1000000'}";
    private static final String SUCCEEDED = "{'status':'SUCCEEDED','receipt':{'height':'7','result':'done'}}";
    private static final String FAULT = "{'reason':'INTERNAL','detail':''}";
    private static final ContractCodec CODEC = new DossierContract().codec();
    private static final Call<?> CALL = new DossierContract.Discard(
            new DossierContract.VersionId(new DossierContract.DossierId("town", Hash.ZERO), 1));

    private ScriptedGateway gateway;
    private TransactionSender sender;

    @BeforeEach
    void start() throws IOException {
        gateway = new ScriptedGateway();
        sender = new TransactionSender(gateway.sender(Clock.systemUTC()), Hash.ZERO, ScriptedGateway.KEY);
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    /** Makes a call that succeeds, and returns the lane that it has used. */
    private String nextLane() {
        gateway.received.clear();
        gateway.then(200, NEXT).then(200, SUCCEEDED);
        assertThat(sender.send(CODEC, CALL)).contains("done");
        return gateway.received.get(0).path().replaceFirst(".*/lanes/", "");
    }

    @Test
    void equalCallsWithEqualAnswersOfTheGatewayAreDifferentTransactions() {
        nextLane();
        ScriptedGateway.Received first = gateway.received.get(1);
        nextLane();

        assertThat(gateway.received.get(1).body()).isNotEqualTo(first.body());
    }

    @Test
    void aLaneBeyondThoseOfTheLedgerIsReplacedAsTheGatewaySays() {
        gateway.then(200, NEXT).then(500, FAULT);
        assertThatThrownBy(() -> sender.send(CODEC, CALL)).isInstanceOf(LedgerException.class);

        assertThat(nextLane()).isEqualTo("1");

        String senderAndLane = AccountCodec.idOf(ScriptedGateway.KEY.publicKey()) + "0000";
        assertThat(gateway.received.get(1).body()).contains(senderAndLane);
    }

    @Test
    void aPendingTransactionIsSentAgainAsItWasSigned() {
        gateway.then(200, NEXT).then(202, "{}").then(200, SUCCEEDED);
        sender.send(CODEC, CALL);

        assertThat(gateway.received.get(2)).isEqualTo(gateway.received.get(1));
        assertThat(nextLane()).isEqualTo("0");
    }

    @Test
    void aRevertAndARejectionHaveTheirReasonsAndFreeTheLane() {
        gateway.then(200, NEXT).then(200, "{'status':'REVERTED','receipt':{'height':'7','revert':{'name':'NoDraft'}}}");
        assertThatThrownBy(() -> sender.send(CODEC, CALL)).hasMessage("NoDraft");
        gateway.then(200, NEXT).then(422, "{'reason':'EXPIRED','detail':''}");
        assertThatThrownBy(() -> sender.send(CODEC, CALL)).hasMessage("EXPIRED");

        assertThat(nextLane()).isEqualTo("0");
    }

    @Test
    void aLaneWhoseTransactionHasAnUnknownFateIsLeft() {
        gateway.then(200, NEXT).then(500, FAULT);
        assertThatThrownBy(() -> sender.send(CODEC, CALL)).isInstanceOf(LedgerException.class);

        assertThat(nextLane()).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(ints = {202, 502, ScriptedGateway.HANG_UP})
    void aRejectionAfterAnAttemptThatAnotherNodeMayHaveTakenLeavesTheFateUnknown(int first) {
        gateway.then(200, NEXT).then(first, "{}").then(422, "{'reason':'NOT_ADMITTED','detail':''}");
        assertThatThrownBy(() -> sender.send(CODEC, CALL))
                .isInstanceOf(LedgerBusyException.class)
                .hasMessageContaining("NOT_ADMITTED");

        assertThat(nextLane()).isEqualTo("1");
    }

    @Test
    void aNodeThatLacksTheLastTransactionOfALaneIsNotAskedForTheNext() {
        nextLane();
        gateway.received.clear();
        gateway.then(503, "{'reason':'BEHIND','detail':''}").then(200, NEXT).then(200, SUCCEEDED);
        sender.send(CODEC, CALL);

        assertThat(gateway.received)
                .extracting(ScriptedGateway.Received::minHeight)
                .startsWith("7", "7");
    }

    @Test
    void aTransactionWithARejectedTokenHasItsReasonAndIsNotRepeated() {
        String expired = "{'reason':'EXPIRED','detail':'set the clock'}";
        gateway.then(200, NEXT).then(401, expired).then(401, expired);

        assertThatThrownBy(() -> sender.send(CODEC, CALL)).hasMessage("status 401, EXPIRED: set the clock");
        assertThat(gateway.received)
                .extracting(ScriptedGateway.Received::path)
                .hasSize(3)
                .containsOnlyOnce("/v1/transactions");
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 404})
    void aRejectionOfARepetitionByAGatewayOrProxyLeavesTheFateUnknown(int status) {
        gateway.then(200, NEXT).then(502, "{}").then(status, "{'reason':'MissingRole','detail':''}");

        assertThatThrownBy(() -> sender.send(CODEC, CALL)).isInstanceOf(LedgerBusyException.class);
    }

    @Test
    void aGatewayCannotRaiseTheFeeLimitByAQuoteOrAnotherGenesis() {
        String unpaid = "{'reason':'FEE_TOO_LOW','detail':''}";
        String dear = "{'quote':{'basePrice':'1000000','resourceLimit':'9','sizeUnits':'900','signatureUnits':'1'}}";
        Genesis genesis = Genesis.builder("open", "bft", Instant.EPOCH)
                .validator(Identity.of(
                                PrivateKey.generate(new SecureRandom()),
                                Optional.of(PrivateKey.generate(new SecureRandom())))
                        .validator("assen"))
                .economy(Economy.of("TLY", Map.of(new AccountId(Hash.ZERO), Amount.of(1))))
                .build();
        String encoded = "{'encoded':'" + GenesisCodec.encode(genesis).toHex() + "'}";
        gateway.then(200, NEXT).then(422, unpaid).then(200, encoded);
        assertThatThrownBy(() -> sender.send(CODEC, CALL)).hasMessageContaining("serves no genesis with fees");

        gateway.received.clear();
        gateway.then(200, NEXT).then(422, unpaid).then(200, encoded).then(200, dear);
        var ofThatLedger = new TransactionSender(
                gateway.sender(Clock.systemUTC()), GenesisCodec.chainId(genesis), ScriptedGateway.KEY);
        assertThatThrownBy(() -> ofThatLedger.send(CODEC, CALL)).hasMessage("FEE_TOO_LOW");
        assertThat(gateway.received).extracting(ScriptedGateway.Received::path).endsWith("/v1/quotes");
    }

    @Test
    void aFaultBeforeAnythingIsSentCostsNoLane() {
        gateway.then(500, FAULT);
        assertThatThrownBy(() -> sender.send(CODEC, CALL)).isInstanceOf(LedgerException.class);

        assertThat(nextLane()).isEqualTo("0");
    }
}
