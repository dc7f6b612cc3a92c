/** Determinism checks that every node runs on contract code: the allow list and immutability. */
package org.tallystick.internal.code.check;
