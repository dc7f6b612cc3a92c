package org.tallystick.internal.node.block;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.QuarantinedCall;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.SimCrypto;

/** The messages about nondeterministic calls. */
public final class DisputeCases {
    private DisputeCases() {}

    public static FuzzCase dispute() {
        QuarantinedCall call = new QuarantinedCall(
                Hash.ZERO, SampleLedger.ACCOUNT, List.of(TokenContract.ID), QuarantinedCall.Cause.values()[0]);
        List<Bytes> seeds = Stream.of(
                        new DisputeMessage.ResultReport(Hash.ZERO, true, List.of(new ExecutionTrace.Fingerprint(1, 2))),
                        DisputeMessage.QuarantineNotice.sign(Hash.ZERO, call, SimCrypto.nodeKey(0)))
                .map(message -> Bytes.wrap(message.encode()))
                .toList();
        return FuzzCase.of("dispute", seeds, input -> {
            if (DisputeMessage.decode(input.toArray()) instanceof DisputeMessage.QuarantineNotice signed) {
                FuzzCase.requireSame(input, Bytes.wrap(signed.encode()));
            }
        });
    }
}
