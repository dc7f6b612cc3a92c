package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;

/** The reserved part of the mempool, when nearly all who have a right to it are hostile. */
class MempoolFairSharesTest {
    private static final int LARGE = 127 << 10;
    private static final int SMALL = 2 << 10;

    private final MempoolFairShares shares = new MempoolFairShares(MempoolLimits.DEFAULT, true);
    private final Map<String, EncodedTransaction> transactions = new HashMap<>();

    MempoolFairSharesTest() {
        shares.divideAmong(400);
    }

    private static Payer payer(Purpose purpose, int number) {
        return new Payer(purpose, "member " + number, Optional.empty());
    }

    /** The shares count the same transaction as often as it is added. */
    private boolean add(Payer payer, int sender, int size, boolean parked) {
        EncodedTransaction transaction = transactions.computeIfAbsent(sender + "/" + size, none -> {
            MockSigner key = MockSigner.numbered(sender);
            Transaction body = Transaction.builder(Hash.ZERO, AccountCodec.idOf(key.publicKey()))
                    .laneAndSequence(0, 0)
                    .validUntil(Instant.EPOCH)
                    .call(new ContractId("any"), Bytes.wrap(new byte[size]))
                    .build();
            return EncodedTransaction.of(TransactionCodec.sign(body, List.of(key)));
        });
        boolean hasCapacity = shares.check(transaction, payer, parked, 0).isEmpty();
        if (hasCapacity) {
            shares.add(transaction, payer, 0).setReady(!parked);
        }
        return hasCapacity;
    }

    private void fill(Payer payer, int size) {
        for (int sender = 0; sender < 2; sender++) {
            boolean hasCapacity = true;
            while (hasCapacity) {
                hasCapacity = add(payer, sender, size, false);
            }
        }
    }

    /** All reserved payers of the largest ledger but one of each kind take what they can, the large calls first. */
    private void fillAllButTheFirst(int... sizes) {
        for (int size : sizes) {
            for (int member = 1; member < 400; member++) {
                for (Purpose purpose :
                        List.of(Purpose.STOP, Purpose.ERASURE, Purpose.GATEKEEPING, Purpose.NODES, Purpose.OBJECTION)) {
                    fill(payer(purpose, member), size);
                }
                fill(payer(Purpose.NODES, 400 + member), size);
                fill(payer(Purpose.ERASURE, 400 + member), size); // the keepers of legal holds
            }
            for (int governor = 1; governor < Governance.MAX_GOVERNORS; governor++) {
                fill(payer(Purpose.GOVERNANCE, governor), size);
                fill(payer(Purpose.CODE, governor), size);
            }
        }
    }

    private void assertTheFirstAreAdmitted() {
        assertThat(add(payer(Purpose.GOVERNANCE, 0), 0, LARGE, false))
                .as("a large proposal")
                .isTrue();
        assertThat(add(payer(Purpose.STOP, 0), 0, SMALL, false)).as("a stop").isTrue();
        assertThat(add(payer(Purpose.ERASURE, 0), 0, SMALL, false))
                .as("an erasure")
                .isTrue();
        assertThat(add(payer(Purpose.NODES, 0), 0, SMALL, false)).as("a duty").isTrue();
    }

    @Test
    void aSoleOrganisationHasTheWholeCapacity() {
        shares.divideAmong(0);
        long added = 0;
        while (add(Payer.of("alone"), (int) added % 8, LARGE, false)) {
            added++;
        }

        assertThat(added * LARGE).isGreaterThan(MempoolLimits.DEFAULT.maxBytes() * 9 / 10);
    }

    @Test
    void payersThatTakeAllBytesLeaveOthersTheirReserve() {
        fillAllButTheFirst(LARGE, 7 << 10, 0);
        assertTheFirstAreAdmitted();
    }

    @Test
    void payersThatTakeAllSlotsLeaveOthersTheirReserve() {
        fillAllButTheFirst(0);
        assertTheFirstAreAdmitted();
    }

    @Test
    void nothingIsParkedInGuaranteedCapacity() {
        assertThat(add(payer(Purpose.NODES, 0), 0, 0, true)).isTrue();
        fillAllButTheFirst(0);
        assertThat(add(payer(Purpose.STOP, 0), 0, 0, true)).isFalse();
    }

    @Test
    void theWholeStaysBoundedHoweverManyPayersThereAre() {
        for (int payer = 0; payer < 8_000; payer++) {
            fill(payer(Purpose.STOP, payer), 0);
        }
        assertThat(shares.ready()).isEqualTo(MempoolLimits.DEFAULT.maxTransactions());
    }
}
