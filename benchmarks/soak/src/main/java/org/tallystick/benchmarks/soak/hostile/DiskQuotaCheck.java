package org.tallystick.benchmarks.soak.hostile;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;

/** Compares the attacked node's disk growth with what the quotas allow. */
final class DiskQuotaCheck {
    /** Reserved capacity allowances: one for the hostile governor and one for its emergency-stop account. */
    private static final int RESERVED_ALLOWANCES = 2;

    private final Consortium consortium;
    private final Ledger node;
    private final long firstHeight;
    private final long diskBefore;
    private final List<QuotaUse> before;

    /**
     * All in bytes.
     *
     * @param grown the files of the node
     * @param allowed {@code hostileAllowed}, and what the honest organisations were charged
     * @param hostileStored the hostile organisation's transactions and events, counted in the blocks and not by the ledger
     * @param hostileAllowed its quota and reserved capacity
     */
    record Balance(long grown, long allowed, long hostileStored, long hostileAllowed) {
        boolean isWithinQuota() {
            return grown <= allowed && hostileStored <= hostileAllowed;
        }
    }

    DiskQuotaCheck(Consortium consortium) throws IOException {
        this.consortium = consortium;
        this.node = consortium.node(consortium.victim);
        this.firstHeight = node.head().height() + 1;
        this.diskBefore = consortium.diskBytes();
        this.before = honestQuotas();
    }

    private List<QuotaUse> honestQuotas() {
        return consortium.honest.stream()
                .map(member -> Participant.accountOf(member.staff(0)))
                .map(account ->
                        node.query(new QuotaRecords.QuotaOf(account)).join().get(0))
                .toList();
    }

    /** Reads all blocks, so call it only after the load has stopped. */
    Balance balance() throws IOException {
        long grown = consortium.diskBytes() - diskBefore;
        List<QuotaUse> after = honestQuotas();
        long honestCharged = 0;
        double days = 0;
        for (int i = 0; i < after.size(); i++) {
            days = Duration.between(before.get(i).asOf(), after.get(i).asOf()).toMillis() / 86_400_000.0;
            long refilled = (long) (days * after.get(i).quota().bytesPerDay());
            honestCharged += after.get(i).bytesUsed() - before.get(i).bytesUsed() + refilled;
        }
        long perDay =
                Consortium.HOSTILE_QUOTA.bytesPerDay() + RESERVED_ALLOWANCES * QuotaRecords.RESERVED_BYTES_PER_DAY;
        long hostileAllowed = (long) (perDay * (1 + days));
        return new Balance(grown, honestCharged + hostileAllowed, hostileStored(), hostileAllowed);
    }

    private long hostileStored() {
        Participant hostile = consortium.hostile;
        Set<AccountId> accounts = Stream.concat(
                        hostile.staff().stream(), Stream.of(hostile.governor(), hostile.stopper()))
                .map(Participant::accountOf)
                .collect(Collectors.toSet());
        long bytes = 0;
        for (long height = firstHeight; height <= node.head().height(); height++) {
            FinalBlock block = node.chain().block(height).join().orElseThrow();
            for (Receipt receipt : block.receipts()) {
                SignedTransaction signed = block.block().transactions().get(receipt.index());
                if (accounts.contains(signed.body().sender())) {
                    bytes += EncodedTransaction.of(signed).size();
                    bytes += receipt.events().stream()
                            .mapToLong(event -> event.data().size())
                            .sum();
                }
            }
        }
        return bytes;
    }
}
