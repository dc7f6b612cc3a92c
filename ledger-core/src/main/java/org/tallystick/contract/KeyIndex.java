package org.tallystick.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/**
 * The keys of a table in ascending order: a B+ tree (Bayer and McCreight, 1972) whose nodes are values in the contract's
 * state. So lists cost what they read, and can be proven. Nodes that become empty are removed; others are not merged.
 */
final class KeyIndex {
    private static final int MAX_KEYS = 32;
    private static final int ROOT = 0;

    private final int table;

    KeyIndex(int table) {
        this.table = table;
    }

    /**
     * @param keys in a leaf those of the table; else the lowest that its child had when it was made, the first standing for
     *     all below it too
     * @param children empty for a leaf
     */
    private record Node(List<Bytes> keys, List<Integer> children) {
        boolean isLeaf() {
            return children.isEmpty();
        }

        /** Where a key is, or the last before it; −1 when there is none. */
        int find(Bytes key) {
            int at = keys.size() - 1;
            while (at >= 0 && keys.get(at).compareTo(key) > 0) {
                at--;
            }
            return at;
        }

        Node part(int from, int to) {
            return new Node(
                    new ArrayList<>(keys.subList(from, to)),
                    isLeaf() ? new ArrayList<>() : new ArrayList<>(children.subList(from, to)));
        }
    }

    /** Adds a key that is not there. */
    void add(CallContext state, Bytes key) {
        Node right = add(state, ROOT, key);
        if (right != null) { // the root keeps its place, so its content moves
            Node root = new Node(new ArrayList<>(), new ArrayList<>());
            for (Node half : List.of(read(state, ROOT), right)) {
                root.keys().add(half.keys().get(0));
                root.children().add(writeNew(state, half));
            }
            write(state, ROOT, root);
        }
    }

    /** Returns what no longer fits into the node. */
    private Node add(CallContext state, int id, Bytes key) {
        Node node = read(state, id);
        int at = node.find(key);
        if (node.isLeaf()) {
            node.keys().add(at + 1, key);
        } else {
            Node right = add(state, node.children().get(Math.max(at, 0)), key);
            if (right == null) {
                return null;
            }
            node.keys().add(Math.max(at, 0) + 1, right.keys().get(0));
            node.children().add(Math.max(at, 0) + 1, writeNew(state, right));
        }
        int size = node.keys().size();
        if (size <= MAX_KEYS) {
            write(state, id, node);
            return null;
        }
        write(state, id, node.part(0, size / 2));
        return node.part(size / 2, size);
    }

    /** Removes a key that is there. */
    void remove(CallContext state, Bytes key) {
        remove(state, ROOT, key);
    }

    /** Returns whether nothing is left of the node. */
    private boolean remove(CallContext state, int id, Bytes key) {
        Node node = read(state, id);
        int at = Math.max(node.find(key), 0);
        if (!node.isLeaf()) {
            if (!remove(state, node.children().get(at), key)) {
                return false;
            }
            node.children().remove(at);
        }
        node.keys().remove(at);
        if (node.keys().isEmpty()) {
            state.delete(stateKey(id));
            return true;
        }
        write(state, id, node);
        return false;
    }

    /** The first keys that begin with a prefix, above another. */
    List<Bytes> first(StateReader state, Bytes prefix, Optional<Bytes> after, int max) {
        List<Bytes> found = new ArrayList<>();
        Bytes from = after.filter(key -> key.compareTo(prefix) > 0).orElse(prefix);
        collect(state, ROOT, from, after, prefix, max, found);
        return found;
    }

    /** Returns whether there may be more to the right. */
    private boolean collect(
            StateReader state, int id, Bytes from, Optional<Bytes> after, Bytes prefix, int max, List<Bytes> found) {
        Node node = read(state, id);
        for (int at = Math.max(node.find(from), 0); at < node.keys().size(); at++) {
            Bytes key = node.keys().get(at);
            boolean lowest = node.isLeaf() || at > 0; // of what follows
            if (found.size() == max || (lowest && isBeyond(key, prefix))) {
                return false;
            }
            if (!node.isLeaf()) {
                if (!collect(state, node.children().get(at), from, after, prefix, max, found)) {
                    return false;
                }
            } else if (key.compareTo(from) >= 0 && !after.equals(Optional.of(key))) {
                found.add(key);
            }
        }
        return true;
    }

    /** The last key that begins with a prefix. */
    Optional<Bytes> last(StateReader state, Bytes prefix) {
        return last(state, ROOT, prefix).filter(key -> startsWith(key, prefix));
    }

    private Optional<Bytes> last(StateReader state, int id, Bytes prefix) {
        Node node = read(state, id);
        for (int at = node.keys().size() - 1; at >= 0; at--) {
            if ((at == 0 && !node.isLeaf()) || !isBeyond(node.keys().get(at), prefix)) {
                Optional<Bytes> found = node.isLeaf()
                        ? Optional.of(node.keys().get(at))
                        : last(state, node.children().get(at), prefix);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isBeyond(Bytes key, Bytes prefix) {
        return key.compareTo(prefix) > 0 && !startsWith(key, prefix);
    }

    private static boolean startsWith(Bytes key, Bytes prefix) {
        return key.size() >= prefix.size() && key.hasAt(0, prefix);
    }

    /** The table numbered 0 holds the indexes: under table and node, and the number of nodes ever made under the table. */
    private Bytes stateKey(int id) {
        return new CanonicalWriter(6).u8(0).u8(table).u32(id).toBytes();
    }

    private int writeNew(CallContext state, Node node) {
        Bytes counter = new CanonicalWriter(2).u8(0).u8(table).toBytes();
        int id = state.get(counter)
                        .map(made -> parse(made, in -> in.u32("number of nodes", Integer.MAX_VALUE)))
                        .orElse(ROOT)
                + 1;
        state.put(counter, new CanonicalWriter(4).u32(id).toBytes());
        write(state, id, node);
        return id;
    }

    private void write(CallContext state, int id, Node node) {
        CanonicalWriter out = new CanonicalWriter(1024).u8(node.keys().size());
        node.keys().forEach(out::bytes16);
        node.children().forEach(out::u32);
        state.put(stateKey(id), out.toBytes());
    }

    private Node read(StateReader state, int id) {
        return state.get(stateKey(id))
                .map(value -> parse(value, in -> {
                    int size = in.u8("number of keys");
                    List<Bytes> keys = in.list(size, reader -> reader.bytes16("key", CallContext.MAX_KEY));
                    return new Node(
                            keys, in.list(in.remaining() / 4, reader -> reader.u32("child", Integer.MAX_VALUE)));
                }))
                .orElseGet(() -> new Node(new ArrayList<>(), new ArrayList<>()));
    }

    private static <T> T parse(Bytes value, CanonicalReader.Part<T> part) {
        try {
            return CanonicalReader.whole(value, "index", part);
        } catch (MalformedException e) {
            throw new IllegalStateException("the state holds an index that cannot be read", e);
        }
    }
}
