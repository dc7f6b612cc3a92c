package org.tallystick.internal.node.health;

import java.util.BitSet;
import org.tallystick.node.WireSamplesContract;

/** A node's report, in each condition. */
class NodeReportSamplesTest extends WireSamplesContract {
    NodeReportSamplesTest() {
        super("node-report");
    }

    @Override
    protected void addSamples() {
        for (NodeCondition condition : NodeCondition.values()) {
            NodeReport report = new NodeReport(condition, true, 3, BitSet.valueOf(new byte[] {11}), -2, false, true);
            add(
                    condition.name(),
                    new NodeReport.Timed(report, 1_700_000_000_000L),
                    timed -> report.encode(timed.clockMillis()),
                    NodeReport::decode);
        }
    }
}
