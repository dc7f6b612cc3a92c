package org.tallystick.benchmarks.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.tallystick.api.CallBatch;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.benchmarks.cluster.node.ControlRequests;
import org.tallystick.benchmarks.cluster.node.NodeHandle;
import org.tallystick.benchmarks.fixture.Admissions;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.node.cluster.LocalCluster;

/** Admits a cluster's load accounts, if it has members. No governor has a node's name, so the node keys are the gatekeepers. */
final class LoadAdmission {
    private static final Duration VALIDITY = Duration.ofMinutes(3);

    private LoadAdmission() {}

    /** Blocks until the first node has executed the admissions. */
    static void admit(LocalCluster cluster, NodeHandle first, List<AccountId> accounts)
            throws ClusterException, InterruptedException {
        Genesis genesis = cluster.genesis();
        Hash chainId = GenesisCodec.chainId(genesis);
        Signer key = cluster.identity(0).nodeKey();
        AccountId gatekeeper = AccountCodec.idOf(key.publicKey());
        ContractCodec members = new MembersContract().codec();
        long sequence = ControlRequests.sequences(first, List.of(new ControlCodec.Lane(gatekeeper, 0)))
                .get(0);
        for (CallBatch batch : Admissions.of(genesis, accounts)) {
            Transaction body = Transaction.builder(chainId, gatekeeper)
                    .laneAndSequence(0, sequence++)
                    .validUntil(Instant.now().plus(VALIDITY))
                    .call(
                            BatchContract.ID,
                            BatchContract.Batch.of(batch.calls(), type -> members)
                                    .encode())
                    .resourceLimit(genesis.parameters().maxResourceLimit())
                    .build();
            ControlResponse response = ControlRequests.submit(first, TransactionCodec.sign(body, List.of(key)));
            if (!(response instanceof ControlResponse.Final done && done.succeeded())) {
                throw new ClusterException("the load accounts were not admitted: " + response);
            }
        }
    }
}
