package org.tallystick.internal.execution.trie;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.CanonicalForm;

class PartialSubtreeTest {
    private static final Random RANDOM = new Random(3);

    /** The subtree of the contract whose rows the tests use. */
    private static final TriePrefix TOKEN = new TriePrefix(
            Hash.ofWords((long) StateKeys.subtreeOf(StateKeys.hash("token", Bytes.EMPTY)) << Integer.SIZE, 0, 0, 0),
            StateKeys.SUBTREE_BITS);

    private static void visitEnds(PartialSubtree outline, TriePrefix place, BiConsumer<TriePrefix, Hash> visitor) {
        if (outline instanceof PartialSubtree.Fork fork) {
            visitEnds(fork.zeros(), place.half(0), visitor);
            visitEnds(fork.ones(), place.half(1), visitor);
        } else if (!outline.isEmpty()) {
            visitor.accept(place, outline.hash());
        }
    }

    private static Hash random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return Hash.of(bytes);
    }

    private static List<byte[]> records(Set<Hash> keys, TriePrefix place) {
        List<byte[]> records = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            StateKey key = new StateKey("token", Bytes.utf8("key " + i));
            if (place.contains(key.hash())) {
                keys.add(key.hash());
                records.add(StateRecords.record(key, Bytes.utf8("value " + i)));
            }
        }
        records.sort((left, other) -> hash(left).compareTo(hash(other)));
        return records;
    }

    private static Hash hash(byte[] record) {
        try {
            return StateRecords.keyIn(record).hash();
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void outlineAndPartsGiveTheRootAtEveryPlace() throws MalformedException {
        StateChunk all = StateChunk.of(TriePrefix.TOP, records(new TreeSet<>(), TriePrefix.TOP));
        for (StateTree tree :
                List.of(BucketTrie.inMemory().with(all.changes()), BinaryTrie.EMPTY.with(all.changes()))) {
            assertThat(all.hash(0)).isEqualTo(tree.root());
            assertThat(tree.outline(TriePrefix.TOP, 4).orElseThrow().hash()).isEqualTo(tree.root());
            PartialSubtree outline = tree.outline(TOKEN, 4).orElseThrow();
            assertThat(outline.hash()).isEqualTo(all.hash(TOKEN.depth()));
            assertThat(PartialSubtree.decode(outline.encode())).isEqualTo(outline);
            List<TriePrefix> prefixes = new ArrayList<>();
            visitEnds(outline, TOKEN, (place, hash) -> {
                prefixes.add(place);
                try {
                    assertThat(StateChunk.of(place, records(new TreeSet<>(), place))
                                    .hash(place.depth()))
                            .isEqualTo(hash);
                } catch (MalformedException e) {
                    throw new AssertionError(e);
                }
                tree.outline(place, 3)
                        .ifPresent(below -> assertThat(below.hash()).isEqualTo(hash));
            });
            assertThat(prefixes).hasSize(16).allMatch(place -> place.depth() == TOKEN.depth() + 4);
        }
    }

    @Test
    void placeKnowsWhereItStartsAndEnds() {
        for (int i = 0; i < 2_000; i++) {
            TriePrefix place = TriePrefix.TOP;
            Hash key = random();
            for (int depth = RANDOM.nextInt(40); depth > 0; depth--) {
                place = place.half(RANDOM.nextInt(4) == 0 ? 1 - key.bit(place.depth()) : key.bit(place.depth()));
            }
            byte[] beyond = place.beyond();
            boolean inside =
                    key.compareTo(place.prefix()) >= 0 && (beyond == null || key.compareTo(Hash.of(beyond)) < 0);
            assertThat(inside).isEqualTo(place.contains(key));
        }
        assertThat(TriePrefix.TOP.beyond()).isNull();
        assertThat(TriePrefix.TOP.half(1).half(1).beyond()).isNull();
    }

    @Test
    void outlineFormIsCanonicalAndBounded() throws MalformedException {
        StateChunk all = StateChunk.of(TriePrefix.TOP, records(new TreeSet<>(), TriePrefix.TOP));
        PartialSubtree outline =
                BucketTrie.inMemory().with(all.changes()).outline(TOKEN, 3).orElseThrow();
        new CanonicalForm<>(PartialSubtree::encode, PartialSubtree::decode).check(outline, RANDOM);
        PartialSubtree deep = new PartialSubtree.End(Sha256.hash(Bytes.EMPTY));
        for (int i = 0; i <= PartialSubtree.MAX_LEVELS; i++) {
            deep = new PartialSubtree.Fork(deep, new PartialSubtree.End(Hash.ZERO));
        }
        Bytes form = deep.encode();
        assertThatThrownBy(() -> PartialSubtree.decode(form)).isInstanceOf(MalformedException.class);
    }

    @Test
    void recordsOutOfPlaceOrOrderAreRejected() {
        List<byte[]> records = records(new TreeSet<>(), TriePrefix.TOP);
        assertThatThrownBy(() -> StateChunk.of(TOKEN.half(0), records)).isInstanceOf(MalformedException.class);
        List<byte[]> twice = List.of(records.get(0), records.get(0));
        assertThatThrownBy(() -> StateChunk.of(TriePrefix.TOP, twice)).isInstanceOf(MalformedException.class);
    }
}
