package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.internal.node.SharedLedger.ASSEN_OFFICER;
import static org.tallystick.internal.node.SharedLedger.BREDA_OFFICER;
import static org.tallystick.internal.node.SharedLedger.FOUNDER;
import static org.tallystick.internal.node.SharedLedger.GOVERNOR;
import static org.tallystick.internal.node.SharedLedger.bytes;
import static org.tallystick.internal.node.SharedLedger.id;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contract.members.QuotaRecords.SetDefaultQuota;
import org.tallystick.contract.registry.Release;
import org.tallystick.internal.node.SharedLedger.Shelf;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.Outcome;

/** Quotas limit organisations against each other, so from protocol 3 they do not limit a sole one. */
@Timeout(120)
class SoleOrganisationTest {
    private static final int OFFICER = 300;
    private static final int CLERK = 301;
    private static final Quota SMALL = new Quota(40_000, 25_000);

    private SharedLedger network;

    private void open(int protocol, Quota quota) {
        network = new SharedLedger(protocol, MempoolLimits.DEFAULT);
        network.admit(FOUNDER, OFFICER);
        network.decide(new SetDefaultQuota(quota));
    }

    @AfterEach
    void close() {
        network.close();
    }

    /** Returns {@code OK}, the code of the revert, or the reason of the rejection. */
    private String call(int account, Call<?> call) {
        long sequence = network.ledger.state().nextSequence(id(account), 0).join();
        SubmitResult result = network.submit(account, 0, sequence, call).join();
        if (result.refusal().isPresent()) {
            return result.refusal().get().reason().name();
        }
        return result.receiptOrThrow().outcome() instanceof Outcome.Reverted reverted ? reverted.code() : "OK";
    }

    private String put(int account, long number) {
        return call(account, new Shelf.Put(number, bytes(10_000)));
    }

    private void exceedEveryLimit(int account) {
        for (long number = 0; number < 6; number++) {
            assertThat(put(account, account * 10L + number)).isEqualTo("OK");
        }
    }

    private QuotaUse usage() {
        return network.quotas(CLERK).get(0);
    }

    @Test
    void aSoleOrganisationExceedsItsQuotaGrowsToFourAndStillWrites() {
        open(3, SMALL);
        exceedEveryLimit(CLERK);
        assertThat(usage().bytesUsed()).isZero();
        assertThat(network.ledger.operations().metrics().quotas()).isEmpty();

        network.admit("assen", ASSEN_OFFICER);
        network.admit("breda", BREDA_OFFICER);
        network.admit("cuijk", 400);

        assertThat(put(CLERK, 1)).isEqualTo("OK");
        assertThat(usage().stateUsed()).isBetween(10_000L, 11_000L);
        assertThat(put(CLERK, 2)).isEqualTo("OK");
        assertThat(put(CLERK, 3)).isEqualTo("QUOTA_EXCEEDED");
        assertThat(put(BREDA_OFFICER, 3)).isEqualTo("OK");
    }

    @Test
    void theAccountsOfTheGenesisAreNoSecondOrganisation() {
        open(3, new Quota(0, 0, Optional.of(1L)));

        exceedEveryLimit(GOVERNOR);
        exceedEveryLimit(CLERK);
    }

    @Test
    void theLimitOfAnAccountStillBinds() {
        open(3, new Quota(0, 0));
        assertThat(put(CLERK, 0)).isEqualTo("OK");
        Optional<Quota> limit = Optional.of(new Quota(1 << 20, 15_000));
        assertThat(call(OFFICER, new SetAccountQuota(FOUNDER, Optional.of(id(CLERK)), limit)))
                .isEqualTo("OK");

        assertThat(put(CLERK, 1)).isEqualTo("OK");
        assertThat(put(CLERK, 2)).isEqualTo("StateQuotaExceeded");
        exceedEveryLimit(CLERK + 1);
        assertThat(usage().stateUsed()).isZero();

        assertThat(call(OFFICER, new SetAccountQuota(FOUNDER, Optional.empty(), limit)))
                .isEqualTo("OK");
        assertThat(put(CLERK + 1, 3)).isEqualTo("OK");
        assertThat(put(CLERK + 1, 4)).isEqualTo("StateQuotaExceeded");
    }

    @Test
    void aRemovedAccountStopsWriting() {
        open(3, SMALL);
        assertThat(put(CLERK, 0)).isEqualTo("OK");

        assertThat(call(OFFICER, new RemoveAccount(FOUNDER, id(CLERK)))).isEqualTo("OK");

        assertThat(put(CLERK, 1)).isEqualTo("NOT_ADMITTED");
    }

    @Test
    void deletingUncountedStateEarnsNoCredit() {
        open(3, new Quota(1 << 20, 15_000));
        exceedEveryLimit(CLERK);
        network.admit("assen", ASSEN_OFFICER);

        assertThat(call(CLERK, new Shelf.Take(CLERK * 10L))).isEqualTo("OK");

        assertThat(put(CLERK, 1)).isEqualTo("OK");
        assertThat(put(CLERK, 2)).isEqualTo("StateQuotaExceeded");
    }

    @Test
    void theLastOrganisationIsUnlimitedAgainAndStartsFromZeroWithTheNextMember() {
        open(3, new Quota(1 << 20, 15_000));
        network.admit("assen", ASSEN_OFFICER);
        assertThat(put(CLERK, 1)).isEqualTo("OK");
        assertThat(put(CLERK, 2)).isEqualTo("StateQuotaExceeded");

        network.decide(new RemoveOrganisation("assen"));
        exceedEveryLimit(CLERK);

        network.admit("breda", BREDA_OFFICER);
        assertThat(usage().stateUsed()).isZero();
        assertThat(put(CLERK, 2)).isEqualTo("OK");
        network.admit("cuijk", 400);
        assertThat(put(CLERK, 3)).isEqualTo("StateQuotaExceeded");
    }

    @Test
    void aSoleOrganisationIsLimitedUntilItsLedgerIsRaisedToProtocol3() {
        open(2, new Quota(1 << 20, 15_000));
        assertThat(put(CLERK, 1)).isEqualTo("OK");
        assertThat(put(CLERK, 2)).isEqualTo("StateQuotaExceeded");

        network.decide(Release.protocol(3, 0).withGracePeriod(Duration.ZERO));
        await().until(() -> network.ledger.config().parameters().protocol() == 3);

        exceedEveryLimit(CLERK);
        network.admit("assen", ASSEN_OFFICER);
        assertThat(put(CLERK, 2)).isEqualTo("OK");
    }
}
