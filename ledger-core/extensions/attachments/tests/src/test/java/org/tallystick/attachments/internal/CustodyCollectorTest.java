package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.attachments.internal.ScriptedLink.ARCHIVE;
import static org.tallystick.attachments.internal.ScriptedLink.BENEFITS;
import static org.tallystick.attachments.internal.ScriptedLink.NOW;
import static org.tallystick.attachments.internal.ScriptedLink.OTHER_CUSTODIAN;
import static org.tallystick.attachments.internal.ScriptedLink.SELF;
import static org.tallystick.attachments.internal.ScriptedLink.TOWN;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.contract.CopiesLeftException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.MockSigner;

class CustodyCollectorTest {
    private static final Signer THIRD_CUSTODIAN = MockSigner.numbered(3);
    private static final Custodian PROVINCE = new Custodian(THIRD_CUSTODIAN.publicKey(), "province", Optional.empty());
    private static final ClassRules RULES =
            new ClassRules(1, 0, List.of(TOWN, ARCHIVE, PROVINCE), List.of(), List.of());
    private static final AccountId PARENT = new AccountId(Hash.ZERO);
    private static final Deposit DEPOSIT = new Deposit(
            new DepositTerms("Bill", BENEFITS, PARENT, PARENT, Optional.empty(), NOW), Hash.ZERO, List.of());
    private static final byte[] MESSAGE = DEPOSIT.message(Hash.ZERO).toArray();

    private final Map<PublicKey, CompletableFuture<Bytes>> offers = new HashMap<>();

    private CustodyCollector collectorAt(Signer node) {
        return new CustodyCollector(
                Hash.ZERO,
                (custodian, deposit) -> offers.computeIfAbsent(custodian, unused -> new CompletableFuture<>()),
                node,
                (key, message, signature) -> MockSigner.of(key).sign(message).equals(signature));
    }

    private void sign(Signer custodian) {
        offers.get(custodian.publicKey()).complete(custodian.sign(MESSAGE));
    }

    private static boolean mayCopy(CustodyCollector collector, Signer node) {
        return collector.isOfferedTo(new NodeId(node.publicKey()), DEPOSIT.commitment());
    }

    @Test
    void twoSignaturesSufficeAndASlowCustodianMayCopyUntilItHasAnswered() {
        CustodyCollector collector = collectorAt(SELF);
        CompletableFuture<List<TransactionSignature>> custody = collector.collect(DEPOSIT, RULES);
        assertThat(custody).isNotDone();

        sign(OTHER_CUSTODIAN);
        assertThat(custody.getNow(List.of()))
                .extracting(TransactionSignature::key)
                .containsExactlyInAnyOrder(TOWN.node(), ARCHIVE.node());
        assertThat(mayCopy(collector, THIRD_CUSTODIAN)).isTrue();
        assertThat(mayCopy(collector, MockSigner.numbered(4))).isFalse();

        sign(THIRD_CUSTODIAN);
        assertThat(mayCopy(collector, THIRD_CUSTODIAN)).isFalse();
    }

    @Test
    void theResponsibleOrganisationMustBeAmongTheSigners() {
        CompletableFuture<List<TransactionSignature>> custody =
                collectorAt(OTHER_CUSTODIAN).collect(DEPOSIT, RULES);
        sign(THIRD_CUSTODIAN);
        assertThat(custody).isNotDone();

        sign(SELF);
        assertThat(custody).isCompleted();
    }

    @Test
    void aWrongSignatureCountsAsARejectionAndEachRejectionIsNamed() {
        CompletableFuture<List<TransactionSignature>> custody =
                collectorAt(SELF).collect(DEPOSIT, RULES);
        offers.get(ARCHIVE.node()).complete(THIRD_CUSTODIAN.sign(MESSAGE));
        offers.get(PROVINCE.node()).completeExceptionally(new IOException("its volume is full"));

        assertThat(SimulatedTime.failureOf(custody))
                .isInstanceOf(LedgerBusyException.class)
                .hasNoCause()
                .hasMessageContainingAll("archive: its signature is wrong", "province: its volume is full");
    }

    @Test
    void aFailureSaysThatAnotherCustodianHasACopy() {
        CompletableFuture<List<TransactionSignature>> custody =
                collectorAt(OTHER_CUSTODIAN).collect(DEPOSIT, RULES);
        sign(THIRD_CUSTODIAN);
        offers.get(TOWN.node()).completeExceptionally(new IOException("refused"));

        assertThat(CopiesLeftException.isCauseOf(new CompletionException(SimulatedTime.failureOf(custody))))
                .isTrue();
    }
}
