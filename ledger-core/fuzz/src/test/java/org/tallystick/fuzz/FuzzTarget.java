package org.tallystick.fuzz;

import java.util.List;
import java.util.concurrent.Callable;
import org.tallystick.gateway.internal.http.GatewayCases;
import org.tallystick.internal.node.sync.SnapshotCases;
import org.tallystick.p2p.FrameCases;

/** The fuzz targets, each a group of decoders. {@code .ci/fuzz} reads their names from this file. */
enum FuzzTarget {
    FRAMES(FrameCases::all),
    CONSENSUS(ConsensusCases::all),
    NODE(NodeCases::all),
    TRANSACTIONS(TransactionCases::all),
    BLOCKS(BlockCases::all),
    PROOFS(ProofCases::all),
    EXPORTS(ExportCases::all),
    SNAPSHOTS(SnapshotCases::all),
    BACKUPS(BackupCases::all),
    STORE(StoreCases::all),
    PACKAGES(PackageCases::all),
    JSON(JsonCases::all),
    GATEWAY(GatewayCases::all),
    EXTENSIONS(ExtensionCases::all);

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
    private final Callable<List<FuzzCase>> cases;

    FuzzTarget(Callable<List<FuzzCase>> cases) {
        this.cases = cases;
    }

    /** Generates the seeds. The harness must be used on the calling thread. */
    FuzzHarness harness() throws Exception {
        return new FuzzHarness(cases.call());
    }
}
