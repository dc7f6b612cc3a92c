/**
 * A toolkit for consensus engines with a fixed validator set. An engine extends {@link
 * org.tallystick.consensus.toolkit.AbstractEngine} and states its {@link org.tallystick.consensus.toolkit.ProtocolRules}; the
 * toolkit encodes, signs, verifies, collects, stores and retransmits the messages.
 */
@Experimental
@NullMarked
package org.tallystick.consensus.toolkit;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
