package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.RawContract;

/** What a third party can learn about one contract from any number of proofs about another. */
class ProofPrivacyTest {
    private static final ContractId PUBLIC = new ContractId("poll");
    private static final ContractId PRIVATE = new ContractId("token");
    private static final int ROWS = 50;
    private static final int PROOFS = 2_000;

    private static HashedKey key(ContractId contract, int row) {
        return HashedKey.of(StateKey.of(contract, Bytes.utf8("row " + row)));
    }

    private static Map<HashedKey, Optional<Bytes>> rows(ContractId contract, int count, String value) {
        Map<HashedKey, Optional<Bytes>> rows = new HashMap<>();
        for (int row = 0; row < count; row++) {
            rows.put(key(contract, row), Optional.of(Bytes.utf8(value)));
        }
        return rows;
    }

    /** All hashes in proofs of rows of the public contract, present and absent, beside some other rows. */
    private static Set<Hash> shownBeside(Map<HashedKey, Optional<Bytes>> others) {
        StateTree tree = BucketTrie.inMemory()
                .with(TreeChanges.of(rows(PUBLIC, ROWS, "public")))
                .with(TreeChanges.of(others));
        Set<Hash> shown = new HashSet<>();
        for (int row = 0; row < PROOFS; row++) {
            KeyProof proof = tree.prove(key(PUBLIC, row).hash(), null);
            shown.addAll(proof.siblings());
            if (proof.end() instanceof KeyProof.Other other) {
                shown.addAll(List.of(other.key(), other.valueHash()));
            }
        }
        return shown;
    }

    /** The changes of a block in which an account writes the only row of the private contract. */
    private static Map<HashedKey, Optional<Bytes>> written(int account, Map<HashedKey, Optional<Bytes>> before) {
        return executed(before, account).changes();
    }

    private static BlockState.Executed executed(Map<HashedKey, Optional<Bytes>> before, int... accounts) {
        Execution execution = ExecutionFixture.execution(
                new RawContract(PRIVATE, (call, context) -> {
                    context.put(Bytes.utf8("row 0"), Bytes.utf8("7"));
                    return Bytes.EMPTY;
                }),
                Parameters.DEFAULT,
                key -> before.getOrDefault(key, Optional.empty()).orElse(null),
                height -> Hash.ZERO,
                new MockVerifier());
        for (int account : accounts) {
            assertThat(execution.add(ExecutionFixture.call(account, PRIVATE))).isEmpty();
        }
        return execution.finish();
    }

    private static HashedKey saltBeside(HashedKey key) {
        return HashedKey.of(new StateKey(StateKeys.LEDGER, StateKeys.salt(StateKeys.subtreeOf(key.hash()))));
    }

    @Test
    void proofsShowOneHashOfAllRowsOfAnotherContract() {
        Set<Hash> shown = shownBeside(rows(PRIVATE, ROWS, "7"));

        shown.removeAll(shownBeside(Map.of()));

        assertThat(shown).hasSize(1);
    }

    @Test
    void thatHashCannotBeMadeFromTheRowsAlone() {
        Map<HashedKey, Optional<Bytes>> state = new HashMap<>(written(1, Map.of()));
        int subtree = StateKeys.subtreeOf(key(PRIVATE, 0).hash());
        state.keySet().removeIf(key -> StateKeys.subtreeOf(key.hash()) != subtree);
        Map<HashedKey, Optional<Bytes>> rightGuess = rows(PRIVATE, 1, "7");

        assertThat(state).containsAllEntriesOf(rightGuess).hasSize(2);
        assertThat(shownBeside(state)).isNotEqualTo(shownBeside(rightGuess));
    }

    @Test
    void everySubtreeThatABlockChangesGetsASaltOfItsOwn() {
        Map<HashedKey, Optional<Bytes>> changes = written(1, Map.of());

        assertThat(changes.keySet()).allMatch(key -> changes.containsKey(saltBeside(key)));
        assertThat(changes.values()).as("row, lane and two salts").hasSize(4).doesNotHaveDuplicates();
    }

    @Test
    void aSaltDependsOnEveryTransactionOfEveryBlockThatChangedItsSubtree() {
        HashedKey salt = saltBeside(key(PRIVATE, 0));
        List<Optional<Bytes>> salts = List.of(
                written(1, Map.of()).get(salt),
                written(3, Map.of()).get(salt),
                written(3, written(1, Map.of())).get(salt),
                written(3, written(2, Map.of())).get(salt),
                executed(Map.of(), 1, 3).changes().get(salt),
                executed(Map.of(), 2, 3).changes().get(salt),
                executed(Map.of(), 1, 2).changes().get(salt));

        assertThat(salts).doesNotHaveDuplicates();
    }

    @Test
    void aSaltIsDerivedFromTheHalfOfAHashThatTheReceiptOmits() {
        Bytes hash = hash("salt ", ExecutionFixture.call(1, PRIVATE).bytes());
        Bytes name = StateKeys.salt(StateKeys.subtreeOf(key(PRIVATE, 0).hash()));
        Bytes salt = hash("subtr", name, hash("seed ", hash.slice(16, 16))).slice(0, 16);

        BlockState.Executed block = executed(Map.of(), 1);

        assertThat(block.receipts().receipts().get(0).salt()).isEqualTo(hash.slice(0, 16));
        assertThat(block.changes().get(saltBeside(key(PRIVATE, 0)))).contains(salt);
    }

    private static Bytes hash(String purpose, Bytes... parts) {
        CanonicalWriter input = new CanonicalWriter(256).raw(Bytes.utf8("tallystick/" + purpose));
        List.of(parts).forEach(input::raw);
        return Sha256.hash(input.toBytes()).toBytes();
    }

    @Test
    void aReceiptDependsOnTheSignatureWhichTheIdOfItsTransactionDoesNot() {
        EncodedTransaction call = ExecutionFixture.call(1, PRIVATE);
        EncodedTransaction signedByAnother = EncodedTransaction.of(
                TransactionCodec.sign(call.transaction().body(), List.of(MockSigner.numbered(2))));

        assertThat(signedByAnother.id()).isEqualTo(call.id());
        assertThat(new Salts().nextReceipt(signedByAnother)).isNotEqualTo(new Salts().nextReceipt(call));
    }
}
