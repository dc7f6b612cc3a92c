package org.tallystick.contract.approvals;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Computes the hashes of offices, orders and steps, as specified in {@code formats.md}. */
final class OrderHashes {
    private static final Bytes OFFICE_TAG = Bytes.utf8("tallystick/offic");
    private static final Bytes ORDER_TAG = Bytes.utf8("tallystick/order");
    private static final Bytes STEP_TAG = Bytes.utf8("tallystick/step ");

    private OrderHashes() {}

    static AccountId accountOf(Office office) {
        CanonicalWriter out = new CanonicalWriter(160).raw(OFFICE_TAG);
        writeLengthPrefixed(out, Bytes.utf8(office.role()));
        writeLengthPrefixed(out, Bytes.utf8(office.scope()));
        writeLengthPrefixed(out, Bytes.utf8(office.approverRole()));
        return new AccountId(Sha256.hash(out.toArray()));
    }

    /** Order ids are unique within a ledger, because an account can use each number only once. */
    static Hash idOf(Hash chainId, AccountId preparer, PrepareOrder order) {
        CanonicalWriter out = new CanonicalWriter(224)
                .raw(ORDER_TAG)
                .hash(chainId)
                .hash(preparer.hash())
                .i64(order.number())
                .hash(order.office().account().hash())
                .hash(order.hash())
                .u32(order.steps())
                .i64(order.expiresAt().toEpochMilli());
        writeLengthPrefixed(out, Bytes.utf8(order.kind()));
        return Sha256.hash(out.toArray());
    }

    /**
     * The hash of a step and all after it.
     *
     * @param left how many steps follow; it is hashed so that an order with a false step count never starts
     */
    static Hash link(Step step, int left, Hash rest) {
        CanonicalWriter out = new CanonicalWriter(256)
                .raw(STEP_TAG)
                .u32(left)
                .hash(rest)
                .u32(step.calls().size());
        for (Part call : step.calls()) {
            writeLengthPrefixed(out, Bytes.utf8(call.contract()));
            writeLengthPrefixed(out, call.call());
        }
        return Sha256.hash(out.toArray());
    }

    /** Returns the hash chain: one hash for each suffix of the steps, ending with the empty suffix. */
    static List<Hash> chainOf(List<Step> steps) {
        OrderValidation.requireStepCount(steps.size());
        Hash[] chain = new Hash[steps.size() + 1];
        chain[steps.size()] = Hash.ZERO;
        for (int i = steps.size() - 1; i >= 0; i--) {
            chain[i] = link(steps.get(i), steps.size() - 1 - i, chain[i + 1]);
        }
        return List.of(chain);
    }

    static List<Run> runsOf(Hash order, List<Step> steps) {
        List<Hash> chain = chainOf(steps);
        return IntStream.range(0, steps.size())
                .mapToObj(i -> new Run(order, i, steps.get(i), chain.get(i + 1)))
                .toList();
    }

    private static void writeLengthPrefixed(CanonicalWriter out, Bytes bytes) {
        out.u32(bytes.size()).raw(bytes);
    }
}
