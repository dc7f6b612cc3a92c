package org.tallystick.internal.execution;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Payer;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Versions;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Outcome;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SequencerEngine;

/**
 * Executes the input lines of a recorded chain, and writes a transcript: each input line, followed by its results.
 *
 * <pre>
 * genesis BASE64             the encoded genesis
 * genesis-file BASE64        instead, its JSON, which includes the contracts' classes
 * block TIMESTAMP PROPOSER   starts a block; the proposer is an index into the active validators
 * transaction BASE64         offers a transaction to a mempool at the parent's state, and to the block
 * commit                     ends the block
 * = TEXT                     a result
 * </pre>
 */
final class ChainReplay {
    static final String RESULT = "= ";

    private final List<String> transcript = new ArrayList<>();
    private final List<EncodedTransaction> included = new ArrayList<>();
    private Genesis genesis;
    private ContractResolver contracts;
    private PayerResolver payers;
    private BlockState head;
    private Mempool mempool;
    private Execution execution;
    private long timestamp;
    private PublicKey proposer;

    /** Executes one input line, and returns its results. */
    String execute(String line) {
        int start = transcript.size();
        transcript.add(line);
        String[] words = line.split(" ", -1);
        try {
            switch (words[0]) {
                case "genesis" -> start(GenesisCodec.decode(decode(words[1])));
                case "genesis-file" -> start(GenesisJson.parse(decode(words[1]).toArray()));
                case "block" -> startBlock(Long.parseLong(words[1]), Integer.parseInt(words[2]));
                case "transaction" -> add(EncodedTransaction.decode(decode(words[1])));
                case "commit" -> commit();
                case "#" -> {}
                default -> throw new IllegalArgumentException("not an input line: " + line);
            }
        } catch (MalformedException e) {
            throw new IllegalArgumentException("cannot decode " + line, e);
        }
        return String.join("\n", transcript.subList(start + 1, transcript.size()));
    }

    private static Bytes decode(String base64) {
        return Bytes.wrap(Base64.getDecoder().decode(base64));
    }

    private void start(Genesis first) {
        genesis = first;
        List<Contract<?>> natives = new ArrayList<>(BuiltInContracts.of(genesis, new SequencerEngine()));
        natives.add(new ProbeContract());
        LoadedVersions loaded =
                new LoadedVersions(genesis, (name, version, code, approvers) -> false, LoadedCode::load);
        contracts = new ContractResolver(genesis, natives, loaded, new MockVerifier());
        payers = new PayerResolver(
                () -> contracts.reading(head), () -> head.epochInfo().config().parameters(), genesis);

        Map<HashedKey, Optional<Bytes>> rows = GenesisState.changes(genesis);
        StateReads state = key -> rows.getOrDefault(key, Optional.empty()).orElse(null);
        BlockHeader header = GenesisState.header(genesis);
        Hash hash = HeaderCodec.hash(header);
        head = new BlockState(
                header,
                hash,
                BucketTrie.inMemory().with(TreeChanges.of(rows)),
                MerkleFrontier.EMPTY.append(BlockState.historyLeaf(hash)),
                state,
                new EpochInfo(genesis.config(), 0),
                genesis.lists(RegistryContract.ID)
                        ? RegistryState.versions(state.of(RegistryContract.ID))
                        : Versions.NONE,
                height -> hash);
        describeHead();
    }

    private void startBlock(long time, int proposerIndex) {
        LedgerConfig config = head.epochInfo().config();
        timestamp = time;
        proposer = config.validators().get(proposerIndex).key();
        execution = new Execution(contracts.executing(head), LedgerPolicies::charging, head, time);
        mempool = new Mempool(
                MempoolLimits.DEFAULT,
                new AccountValidator(config::parameters, payers.hasMembers()),
                payers,
                LedgerPolicies::admission);
        included.clear();
    }

    private void add(EncodedTransaction transaction) {
        Payer payer = payers.of(transaction.transaction().body(), head, timestamp);
        result("payer " + payer.purpose() + " '" + payer.organisation() + "'"
                + payer.account().map(account -> " " + account).orElse(""));
        if (mempool.add(transaction, () -> head, timestamp, 0) instanceof Mempool.Admission.Rejected rejected) {
            result("mempool " + rejected.rejection().reason() + ": "
                    + rejected.rejection().message());
        }
        Optional<Violation> violation = execution.add(transaction);
        if (violation.isPresent()) {
            result("invalid " + violation.get().getClass().getSimpleName() + ": "
                    + violation.get().message());
        } else {
            included.add(transaction);
            result(describe(execution.lastReceipt()));
        }
    }

    private static String describe(Receipt receipt) {
        String outcome = "succeeded";
        if (receipt.outcome() instanceof Outcome.Reverted reverted) {
            outcome = "reverted " + reverted.code();
        } else if (receipt.outcome() instanceof Outcome.Repeated) {
            outcome = "repeated";
        } else if (receipt.outcome() instanceof Outcome.Failed failed) {
            outcome = "failed " + failed.cause();
        }
        return "receipt " + outcome + ", " + receipt.resourcesUsed() + " units"
                + receipt.fee().map(paid -> ", fee " + paid.amount().units()).orElse("")
                + ", hash " + Sha256.hash(ReceiptCodec.encode(receipt)).toHex();
    }

    private void commit() {
        BlockState.Executed executed = execution.finish();
        BlockHeader header = new BlockHeader(
                head.header().chainId(),
                head.height() + 1,
                head.hash(),
                timestamp,
                proposer,
                included.size(),
                BlockCodec.transactionRoot(included),
                executed.receipts().root(),
                executed.tree().root(),
                head.history().root(),
                head.header().nextConfigHash(),
                head.configHashOf(executed.epochInfo()),
                Bytes.EMPTY);
        head = new BlockState(
                head,
                header,
                HeaderCodec.hash(header),
                BlockCodec.encodeBody(included),
                List.copyOf(included),
                executed);
        describeHead();
    }

    private void describeHead() {
        result("height " + head.height() + ", next epoch "
                + head.epochInfo().config().epoch() + ", hash " + head.hash().toHex());
        result("state root " + head.header().stateRoot().toHex());
    }

    private void result(String text) {
        transcript.add(RESULT + text);
    }

    BlockState head() {
        return head;
    }

    ContractSet contracts() {
        return contracts.reading(head);
    }

    List<String> transcript() {
        return transcript;
    }
}
