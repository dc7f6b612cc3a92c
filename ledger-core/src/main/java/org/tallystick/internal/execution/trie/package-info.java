/** The authenticated state trie: root computation, bucket storage and updates. */
package org.tallystick.internal.execution.trie;
