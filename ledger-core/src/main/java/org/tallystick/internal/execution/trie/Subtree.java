package org.tallystick.internal.execution.trie;

import org.tallystick.model.Hash;

/** A subtree and its hash. The node is null if the subtree is empty. */
record Subtree(TrieNode node, Hash hash) {
    /** Without keys. */
    static final Subtree NONE = new Subtree(null, Hash.ZERO);
}
