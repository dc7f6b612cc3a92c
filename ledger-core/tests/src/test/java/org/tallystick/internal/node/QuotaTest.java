package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.internal.node.SharedLedger.ASSEN;
import static org.tallystick.internal.node.SharedLedger.ASSEN_OFFICER;
import static org.tallystick.internal.node.SharedLedger.BREDA;
import static org.tallystick.internal.node.SharedLedger.BREDA_OFFICER;
import static org.tallystick.internal.node.SharedLedger.GOVERNOR;
import static org.tallystick.internal.node.SharedLedger.bytes;
import static org.tallystick.internal.node.SharedLedger.id;
import static org.tallystick.internal.node.SharedLedger.stopBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Metrics;
import org.tallystick.api.Preview;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.Payer;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.accounts.AccountsContract.Keys;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contract.members.QuotaRecords.SetDefaultQuota;
import org.tallystick.contract.members.QuotaRecords.SetQuota;
import org.tallystick.internal.node.SharedLedger.Shelf;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.quota.QuotaCharge;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Outcome;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

/** What an organisation can write is bounded, and the calls that control the ledger do not depend on it. */
@Timeout(120)
class QuotaTest {
    private static final long PLENTY = 1L << 30;

    private final SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT);

    @AfterEach
    void close() {
        network.close();
    }

    private static Optional<Quota> quota(long bytesPerDay, long stateBytes) {
        return Optional.of(new Quota(bytesPerDay, stateBytes));
    }

    /** {@code OK}, the code of the revert, or the reason of the rejection. */
    private static String verdict(SubmitResult result) {
        if (result.refusal().isPresent()) {
            return result.refusal().get().reason().name();
        }
        return result.receiptOrThrow().outcome() instanceof Outcome.Reverted reverted ? reverted.code() : "OK";
    }

    private SubmitResult send(int account, Call<?> call) {
        long sequence = network.ledger.state().nextSequence(id(account), 0).join();
        return network.submit(account, 0, sequence, call).join();
    }

    private String call(int account, Call<?> call) {
        return verdict(send(account, call));
    }

    private Payer payerOf(int account, Call<?> call) {
        return network.ledger
                .state()
                .payerOf(network.sign(account, 0, 0, call, Instant.now()).body());
    }

    @Test
    void failedCallsOfAnyNumberOfAccountsUseUpOneQuota() {
        network.decide(new SetQuota("assen", quota(50_000, PLENTY)));
        List<String> verdicts = new ArrayList<>();
        for (int clerk = 0; clerk < 6; clerk++) {
            verdicts.add(call(ASSEN + clerk, new Shelf.Fail(bytes(10_000))));
        }
        assertThat(verdicts)
                .containsExactly("Failed", "Failed", "Failed", "Failed", "QUOTA_EXCEEDED", "QUOTA_EXCEEDED");
        assertThat(call(BREDA, new Shelf.Put(1, bytes(10_000)))).isEqualTo("OK");
        assertThat(network.quotas(ASSEN).get(0).bytesUsed()).isBetween(40_000L, 55_000L);
    }

    @Test
    void aRejectionNamesTheQuotaAndHealthAndMetricsShowIt() {
        network.decide(new SetQuota("assen", quota(1_000, PLENTY)));
        assertThat(network.ledger.health().describe()).doesNotContain("rejects");

        assertThatThrownBy(() -> network.as(ASSEN)
                        .callForOutcome(new Shelf.Put(1, bytes(2_000)))
                        .join()
                        .resultOrThrow())
                .hasMessageContainingAll("\"assen\"", "1000 bytes per day", "ask the governors");

        assertThat(new Rejection(Reason.QUOTA_EXCEEDED, "").isTransient()).isFalse();
        assertThat(network.ledger.health().describe()).contains("rejects calls of \"assen\", since a quota is used up");
        Metrics metrics = network.ledger.operations().metrics();
        assertThat(metrics.rejected()).isEqualTo(Map.of(Reason.QUOTA_EXCEEDED, 1L));
        assertThat(metrics.series()).anySatisfy(series -> {
            assertThat(series.family()).isEqualTo("tallystick_quota_daily_bytes");
            assertThat(series.labels()).isEqualTo(Map.of("organisation", "assen"));
            assertThat(series.value()).isEqualTo(1_000);
        });
    }

    @Test
    void resourceUnitsCountWhenTheyAreMoreThanTheBytes() {
        network.decide(new SetQuota("assen", quota(50_000, PLENTY)));
        assertThat(call(ASSEN, new Shelf.Browse(6_000))).isEqualTo("OK");
        assertThat(network.quotas(ASSEN).get(0).bytesUsed()).isGreaterThan(60_000);
        assertThat(call(ASSEN, new Shelf.Take(1))).isEqualTo("QUOTA_EXCEEDED");
    }

    @Test
    void aCallBeyondHalfTheLimitOfAMinuteIsToldToSlowDown() {
        network.decide(new SetQuota("assen", Optional.of(new Quota(PLENTY, PLENTY, Optional.of(1_000L)))));
        assertThat(call(ASSEN, new Shelf.Put(1, bytes(10_000)))).isEqualTo("OK"); // larger than the whole limit

        Rejection rejection = send(ASSEN + 1, new Shelf.Take(1)).refusal().orElseThrow();

        assertThat(rejection.isTransient()).isTrue();
        assertThat(rejection.message()).contains("\"assen\"", "1000 bytes per minute", "slow down");
        assertThat(network.ledger.health().describe()).contains("faster than a quota allows");
        assertThat(call(ASSEN_OFFICER, stopBy("assen"))).isEqualTo("OK");
        assertThat(call(BREDA, new Shelf.Take(1))).isNotEqualTo("BUSY");
    }

    @Test
    void noBlockTakesCallsBeyondTheLimitOfAMinute() {
        network.decide(new SetQuota("assen", Optional.of(new Quota(PLENTY, PLENTY, Optional.of(20_000L)))));
        network.pause();
        List<CompletableFuture<SubmitResult>> costly = IntStream.range(0, 3)
                .mapToObj(clerk -> network.submit(ASSEN + clerk, 0, 0, new Shelf.Browse(6_000)))
                .toList();
        await().until(() -> network.ledger.operations().metrics().pending() == 4);
        network.resume();

        assertThat(costly.stream().map(CompletableFuture::join))
                .filteredOn(SubmitResult.Final.class::isInstance)
                .hasSize(1);
    }

    @Test
    void withoutTheLimitOfAMinuteItsDebtIsGone() {
        network.decide(new SetQuota("assen", Optional.of(new Quota(PLENTY, PLENTY, Optional.of(1L)))));
        assertThat(call(ASSEN, new Shelf.Put(1, bytes(10)))).isEqualTo("OK");
        assertThat(call(ASSEN, new Shelf.Take(1))).isEqualTo("BUSY");

        network.decide(new SetQuota("assen", Optional.empty()));

        assertThat(call(ASSEN, new Shelf.Take(1))).isEqualTo("OK");
        assertThat(network.quotas(ASSEN).get(0).minuteBytesUsed()).isZero();
    }

    @Test
    void aRequestForRecoveryPaysForTheLargestFreeObjectionToIt() {
        network.decide(new SetQuota("assen", quota(100_000, PLENTY)));
        List<MockSigner> signers = IntStream.range(0, AccountRecord.MAX_KEYS)
                .mapToObj(number -> MockSigner.numbered(500 + number))
                .sorted(Comparator.comparing(MockSigner::publicKey))
                .toList();
        List<PublicKey> keys = signers.stream().map(MockSigner::publicKey).toList();
        call(BREDA, new AccountsContract.ChangeKeys(new Keys(keys, keys.size(), List.of(id(ASSEN)))));
        network.decide(new SetQuota("breda", quota(100_000, PLENTY)));
        AccountClient owner = network.ledger.account(id(BREDA), List.copyOf(signers));
        long before = network.quotas(BREDA).get(0).bytesUsed();
        owner.call(new AccountsContract.StopRecovery()).join(); // without a request it is charged
        long withObjection = network.quotas(BREDA).get(0).bytesUsed();

        call(ASSEN, new AccountsContract.Recover(id(BREDA), new Keys(keys.subList(0, 1), 1, List.of())));
        owner.call(new AccountsContract.StopRecovery()).join();

        assertThat(network.quotas(BREDA).get(0).bytesUsed()).as("free").isEqualTo(withObjection);
        long blockOfTheRequest = 2_048;
        assertThat(network.quotas(ASSEN).get(0).bytesUsed()).isGreaterThan(blockOfTheRequest + withObjection - before);
    }

    @Test
    void aQuotaRefillsByBlockTime() {
        network.decide(new SetQuota("assen", quota(0, PLENTY)));
        assertThat(call(ASSEN, new Shelf.Take(1))).isEqualTo("QUOTA_EXCEEDED");
        network.decide(new SetQuota("assen", Optional.empty()));
        assertThat(call(ASSEN, new Shelf.Fail(bytes(10_000)))).isEqualTo("Failed");
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            call(ASSEN, new Shelf.Take(1));
            return network.quotas(ASSEN).get(0).bytesUsed() < 5_000;
        });
    }

    @Test
    void theRefillIsEvenAndNeverExceedsOneDay() {
        QuotaUse full = new QuotaUse(Payer.of("assen"), new Quota(2_400, 0), 2_400, 7, 0, Instant.EPOCH);
        assertThat(full.refilledAt(Instant.EPOCH.plusSeconds(3_600)).bytesLeft())
                .isEqualTo(100);
        assertThat(full.refilledAt(Instant.EPOCH.minusSeconds(3_600))).isEqualTo(full);
        QuotaUse largest = new QuotaUse(full.payer(), new Quota(Quota.MAX, 0), Quota.MAX, 7, 0, Instant.EPOCH);
        QuotaUse later = largest.refilledAt(Instant.ofEpochMilli(Long.MAX_VALUE));
        assertThat(later.bytesLeft()).isEqualTo(Quota.MAX);
        assertThat(later.stateUsed()).isEqualTo(7);
    }

    @Test
    void stateBeyondTheQuotaRevertsAndRemovingStateFreesSpace() {
        network.decide(new SetQuota("assen", quota(PLENTY, 15_000)));
        assertThat(call(ASSEN, new Shelf.Put(1, bytes(10_000)))).isEqualTo("OK");
        assertThat(call(ASSEN, new Shelf.Put(1, bytes(10_000)))).as("no growth").isEqualTo("OK");
        assertThatThrownBy(() -> network.as(ASSEN)
                        .callForOutcome(new Shelf.Put(2, bytes(10_000)))
                        .join()
                        .resultOrThrow())
                .hasMessageContaining("bytes of state, and the quota has");
        assertThat(call(ASSEN, new Shelf.Take(1))).isEqualTo("OK");
        assertThat(network.quotas(ASSEN).get(0).stateUsed()).isEqualTo(QuotaCharge.LANE_BYTES);
        assertThat(call(ASSEN, new Shelf.Put(2, bytes(10_000)))).isEqualTo("OK");
    }

    @Test
    void newLanesOfFailingCallsCannotGrowTheStateBeyondTheQuota() {
        network.decide(new SetQuota("assen", quota(PLENTY, 2 * QuotaCharge.LANE_BYTES)));
        List<String> verdicts = new ArrayList<>();
        for (int lane = 0; lane < 3; lane++) {
            verdicts.add(verdict(
                    network.submit(ASSEN, lane, 0, new Shelf.Fail(Bytes.EMPTY)).join()));
        }
        assertThat(verdicts).containsExactly("Failed", "Failed", "QUOTA_EXCEEDED");
        assertThat(call(ASSEN, new Shelf.Take(1))).as("in a lane in use").isEqualTo("OK");
    }

    @Test
    void anOrganisationDividesItsQuotaAmongItsAccounts() {
        assertThat(call(ASSEN_OFFICER, new SetAccountQuota("assen", Optional.empty(), quota(15_000, PLENTY))))
                .isEqualTo("OK");
        call(ASSEN_OFFICER, new SetAccountQuota("assen", Optional.of(id(ASSEN + 2)), quota(PLENTY, PLENTY)));
        Call<?> large = new Shelf.Fail(bytes(10_000));
        assertThat(List.of(call(ASSEN, large), call(ASSEN, large))).containsExactly("Failed", "QUOTA_EXCEEDED");
        assertThat(call(ASSEN + 1, large)).isEqualTo("Failed");
        assertThat(List.of(call(ASSEN + 2, large), call(ASSEN + 2, large))).containsOnly("Failed");

        network.decide(new SetQuota("assen", quota(1_000, PLENTY)));
        assertThat(call(ASSEN + 2, large)).as("within the organisation's").isEqualTo("QUOTA_EXCEEDED");
    }

    @Test
    void onlyGovernorsSetAQuotaAndOnlyItsOwnGatekeeperDividesIt() {
        assertThat(call(ASSEN_OFFICER, new SetQuota("assen", quota(1, 1)))).isEqualTo("QuotaNeedsGovernors");
        assertThat(call(ASSEN_OFFICER, new SetDefaultQuota(Quota.DEFAULT))).isEqualTo("QuotaNeedsGovernors");
        assertThat(call(ASSEN, new SetAccountQuota("assen", Optional.empty(), quota(1, 1))))
                .isEqualTo("MissingRole");
        assertThat(call(ASSEN_OFFICER, new SetAccountQuota("breda", Optional.empty(), quota(1, 1))))
                .isEqualTo("MissingRole");
        assertThat(call(ASSEN_OFFICER, new SetAccountQuota("assen", Optional.of(id(BREDA)), quota(1, 1))))
                .isEqualTo("OtherOrganisation");
    }

    @Test
    void governanceStopsErasureAndRemovalHaveCapacityWhenEveryQuotaIsZero() {
        network.decide(new SetDefaultQuota(new Quota(0, 0)));
        assertThat(call(ASSEN_OFFICER, new Shelf.Take(1))).isEqualTo("QUOTA_EXCEEDED");

        assertThat(call(ASSEN_OFFICER, stopBy("assen"))).isEqualTo("OK");
        assertThat(call(BREDA_OFFICER, stopBy("breda"))).isEqualTo("OK");
        assertThat(send(ASSEN_OFFICER, new AttachmentRecords.Erase(List.of(Hash.ZERO))))
                .isInstanceOf(SubmitResult.Final.class);
        assertThat(call(ASSEN_OFFICER, new MembersContract.RemoveAccount("assen", id(ASSEN + 1))))
                .isEqualTo("OK");
        network.decide(new SetDefaultQuota(Quota.DEFAULT));
        assertThat(call(ASSEN, new Shelf.Take(1))).isEqualTo("Stopped");
    }

    @Test
    void reservedCapacityNeedsTheRoleAndTheKindOfCall() {
        List<Call<?>> ofOfficers = List.of(
                stopBy("assen"),
                new AttachmentRecords.Erase(List.of(Hash.ZERO)),
                new MembersContract.RemoveAccount("assen", id(ASSEN)));
        for (Call<?> call : ofOfficers) {
            assertThat(payerOf(ASSEN, call)).isEqualTo(Payer.of("assen"));
            assertThat(payerOf(ASSEN_OFFICER, call).isReserved()).isTrue();
            assertThat(payerOf(BREDA_OFFICER, call).organisation()).isEqualTo("breda");
        }
        assertThat(payerOf(ASSEN_OFFICER, new Shelf.Take(1))).isEqualTo(Payer.of("assen"));
        assertThat(payerOf(ASSEN_OFFICER, new MembersContract.AdmitAccount("assen", id(7))))
                .isEqualTo(Payer.of("assen"));
        assertThat(payerOf(ASSEN, new GovernanceContract.Withdraw())).isEqualTo(Payer.of("assen"));
        assertThat(payerOf(GOVERNOR, new GovernanceContract.Withdraw()).account())
                .contains(id(GOVERNOR));
    }

    @Test
    void noOrganisationBecomesThePayerOfAnotherByClaimingItsKeys() {
        NodeId controllerAsNode = new NodeId(MockSigner.numbered(BREDA_OFFICER).publicKey());
        NodeId nodeOfBreda = new NodeId(MockSigner.numbered(7).publicKey());
        network.decide(new MembersContract.AdmitNode("breda", nodeOfBreda));
        assertThat(call(ASSEN_OFFICER, new MembersContract.AdmitNode("assen", controllerAsNode)))
                .isEqualTo("OK");
        assertThat(call(ASSEN_OFFICER, new MembersContract.AdmitAccount("assen", id(7))))
                .isEqualTo("OK");

        assertThat(payerOf(BREDA_OFFICER, new AttachmentRecords.Erase(List.of(Hash.ZERO))))
                .isEqualTo(new Payer(Payer.Purpose.ERASURE, "breda", Optional.empty()));
        assertThat(List.of(new AttachmentRecords.Confirm(0, Hash.ZERO), new AttachmentRecords.Expire("breda")))
                .extracting(duty -> payerOf(7, duty))
                .containsOnly(new Payer(Payer.Purpose.NODES, "breda", Optional.empty()));
    }

    @Test
    @Tag("slow")
    void reservedCapacityIsBoundedAndThenTheOrganisationPays() {
        network.decide(new SetQuota("assen", quota(0, 0)));
        List<Hash> commitments = new ArrayList<>();
        for (int i = 0; i < AttachmentRecords.MAX_BATCH; i++) {
            commitments.add(id(1_000 + i).hash());
        }
        Call<?> inVain = new AttachmentRecords.Erase(commitments);
        long written = 0;
        boolean rejected = false;
        for (long sequence = 0; !rejected; sequence++) {
            List<CompletableFuture<SubmitResult>> round = new ArrayList<>();
            for (int lane = 0; lane < 30; lane++) {
                round.add(network.submit(ASSEN_OFFICER, lane, sequence, inVain));
            }
            for (CompletableFuture<SubmitResult> result : round) {
                boolean isFinal = result.join() instanceof SubmitResult.Final;
                written += isFinal ? 32L * commitments.size() : 0;
                rejected |= !isFinal;
            }
            assertThat(written).isLessThan(QuotaRecords.RESERVED_BYTES_PER_DAY);
        }
        assertThat(written).isGreaterThan(QuotaRecords.RESERVED_BYTES_PER_DAY / 2);
        assertThat(verdict(network.submit(ASSEN_OFFICER, 40, 0, stopBy("assen")).join()))
                .as("another kind has its own capacity")
                .isEqualTo("OK");
        assertThat(send(BREDA_OFFICER, inVain)).isInstanceOf(SubmitResult.Final.class);
        assertThatAWatcherCanCancelDespiteAFloodingController();

        network.decide(new SetQuota("assen", Optional.empty()));
        assertThat(network.submit(ASSEN_OFFICER, 41, 0, inVain).join()).isInstanceOf(SubmitResult.Final.class);
    }

    private void assertThatAWatcherCanCancelDespiteAFloodingController() {
        network.decide(new AccessContract.Grant(
                new AccessContract.Holder(AttachmentsContract.LEGAL_HOLD, id(ASSEN), "assen"),
                AccessContract.Terms.UNLIMITED));
        Call<?> cancellation = new AttachmentRecords.CancelErasure(1);
        long sequence = 0;
        while (network.submit(ASSEN_OFFICER, 42, sequence, cancellation).join() instanceof SubmitResult.Final) {
            sequence++;
        }
        assertThat(call(ASSEN, cancellation)).as("reaches the contract").isEqualTo("CannotCancel");
    }

    @Test
    void pendingCallsThatTheQuotaNoLongerCoversLeaveTheMempool() {
        network.decide(new SetQuota("assen", quota(50_000, PLENTY)));
        network.pause();
        List<CompletableFuture<SubmitResult>> results = new ArrayList<>();
        for (int lane = 0; lane < 5; lane++) {
            results.add(network.submit(ASSEN, lane, 0, new Shelf.Browse(6_000)));
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> network.ledger.operations().metrics().pending() == 6);
        network.resume();

        assertThat(results.stream().map(result -> result.join().getClass().getSimpleName()))
                .containsExactlyInAnyOrder("Final", "Indeterminate", "Indeterminate", "Indeterminate", "Indeterminate");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> network.ledger.operations().metrics().pending() == 0);
    }

    @Test
    void pendingCallsOfAnAccountLeaveWhenItsGatekeeperLimitsIt() {
        network.pause();
        CompletableFuture<SubmitResult> malicious = network.submit(ASSEN, 0, 0, new Shelf.Take(1));
        CompletableFuture<SubmitResult> limit =
                network.submit(ASSEN_OFFICER, 0, 0, new SetAccountQuota("assen", Optional.of(id(ASSEN)), quota(0, 0)));
        await().atMost(Duration.ofSeconds(60))
                .until(() -> network.ledger.operations().metrics().pending() == 3);
        network.resume();

        assertThat(verdict(limit.join())).isEqualTo("OK");
        assertThat(malicious.join()).isInstanceOf(SubmitResult.Indeterminate.class);
    }

    @Test
    void aFloodDoesNotChangeWhatAProposalToLimitItWouldDo() {
        LedgerGovernance governance = network.ledger.governance();
        Proposal proposal = governance.proposal(new SetQuota("assen", quota(1_000, 2_000)));
        Preview seen = governance.preview(proposal, Locale.ENGLISH).join();
        assertThat(seen.toString()).contains("assen", "1000", "2000");

        call(ASSEN, new Shelf.Put(1, bytes(100)));
        assertThat(governance.preview(proposal, Locale.ENGLISH).join().since(seen))
                .isEmpty();
    }

    @Test
    void bytesThatOnlyBeginLikeAReservedCallAreRejected() {
        Bytes garbage = Bytes.utf8("Stop\0 and then nothing that can be read");
        assertThat(verdict(network.as(ASSEN_OFFICER)
                        .callForOutcome(AccessContract.ID, garbage)
                        .join()))
                .isEqualTo("BAD_CALL");
    }

    @Test
    void removalAndReadmissionDoNotResetTheUse() {
        network.decide(new SetQuota("assen", quota(15_000, PLENTY)));
        assertThat(call(ASSEN, new Shelf.Fail(bytes(10_000)))).isEqualTo("Failed");
        network.decide(
                new MembersContract.RemoveOrganisation("assen"),
                new MembersContract.AdmitOrganisation("assen"),
                new MembersContract.AdmitAccount("assen", id(ASSEN)));
        assertThat(call(ASSEN, new Shelf.Fail(bytes(10_000)))).isEqualTo("QUOTA_EXCEEDED");
    }
}
