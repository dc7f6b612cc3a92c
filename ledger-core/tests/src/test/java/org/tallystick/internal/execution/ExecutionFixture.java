package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.testkit.Generators;
import org.tallystick.testkit.MockSigner;

/** A block in the making, on some parent, in a ledger that has one contract. */
final class ExecutionFixture {
    private static final long NOW = 1_000_000;

    private ExecutionFixture() {}

    static Execution execution(
            Contract<?> contract,
            Parameters parameters,
            StateReads store,
            LongFunction<Hash> hashes,
            SignatureVerifier verifier) {
        BlockHeader header = new Generators(1).header();
        BlockState parent = new BlockState(
                header,
                HeaderCodec.hash(header),
                BucketTrie.inMemory(),
                MerkleFrontier.EMPTY,
                store,
                new EpochInfo(new LedgerConfig(new Generators(2).validators(0, 4), parameters), 0),
                Versions.NONE,
                hashes);

        return new Execution(ContractSet.of(List.of(contract), verifier), LedgerPolicies::charging, parent, NOW);
    }

    /** An account's first call. */
    static EncodedTransaction call(int account, ContractId contract) {
        MockSigner signer = MockSigner.numbered(account);
        Transaction body = Transaction.builder(Hash.ZERO, AccountCodec.idOf(signer.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(NOW + 1_000))
                .call(contract, Bytes.EMPTY)
                .resourceLimit(10_000)
                .build();
        return EncodedTransaction.of(TransactionCodec.sign(body, List.of(signer)));
    }
}
