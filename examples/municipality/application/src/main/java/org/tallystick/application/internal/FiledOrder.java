package org.tallystick.application.internal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Orders;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** The listed dossier of an order, stored under the order's id. Its file contains the steps. */
record FiledOrder(PrepareOrder statement, AccountId preparer) {
    private static final int MAX_CONTRACT_BYTES = 64;

    /** Encodes each step as its call count, followed by each call's length-prefixed contract name and bytes. */
    static Bytes encode(List<ApprovalsContract.Step> steps) {
        CanonicalWriter out = new CanonicalWriter(256);
        for (ApprovalsContract.Step step : steps) {
            out.u8(step.calls().size());
            for (Part call : step.calls()) {
                Bytes contract = Bytes.utf8(call.contract());
                out.u8(contract.size()).raw(contract).u32(call.call().size()).raw(call.call());
            }
        }
        return out.toBytes();
    }

    /**
     * Decodes the steps. Returns empty unless they match the statement's hash, so the service that filed them need not be
     * trusted.
     */
    Optional<List<ApprovalsContract.Step>> steps(Bytes file) {
        try {
            List<ApprovalsContract.Step> steps = decode(file.toBuffer());
            boolean fits = steps.size() == statement.steps()
                    && ApprovalsContract.hashOf(steps).equals(statement.hash());
            return fits ? Optional.of(steps) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<ApprovalsContract.Step> decode(ByteBuffer in) {
        List<ApprovalsContract.Step> steps = new ArrayList<>();
        while (in.hasRemaining() && steps.size() <= Orders.MAX_STEPS) {
            List<Part> calls = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                String contract =
                        take(in, take(in, 1, 1).get(0), MAX_CONTRACT_BYTES).toUtf8();
                int size = take(in, Integer.BYTES, Integer.BYTES).toBuffer().getInt();
                calls.add(new Part(contract, take(in, size, BatchContract.MAX_CALL_BYTES)));
            }
            steps.add(new ApprovalsContract.Step(calls));
        }
        return steps;
    }

    private static Bytes take(ByteBuffer in, int size, int max) {
        if (size < 0 || size > Math.min(max, in.remaining())) {
            throw new IllegalArgumentException("the steps are truncated");
        }
        byte[] bytes = new byte[size];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }
}
