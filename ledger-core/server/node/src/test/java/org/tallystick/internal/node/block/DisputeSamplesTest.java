package org.tallystick.internal.node.block;

import java.util.List;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.QuarantinedCall;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.NodeId;
import org.tallystick.node.WireSamplesContract;

/** The messages about failed executions. */
class DisputeSamplesTest extends WireSamplesContract {
    DisputeSamplesTest() {
        super("dispute");
    }

    @Override
    protected void addSamples() {
        QuarantinedCall call = new QuarantinedCall(
                hash(9), new AccountId(hash(10)), List.of(new ContractId("token")), QuarantinedCall.Cause.TIMEOUT);
        add(
                "result-report",
                new DisputeMessage.ResultReport(hash(9), true, List.of(new ExecutionTrace.Fingerprint(11, -12))),
                DisputeMessage::encode,
                DisputeMessage::decode);
        add(
                "quarantine-notice",
                new DisputeMessage.QuarantineNotice(call, new NodeId(KEY), SIGNATURE),
                DisputeMessage::encode,
                DisputeMessage::decode);
    }
}
