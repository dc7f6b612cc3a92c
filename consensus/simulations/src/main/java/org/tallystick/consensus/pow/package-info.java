/** The PoW engine's simulation adapter and attacks. They share its package, because they use its internals. */
package org.tallystick.consensus.pow;
