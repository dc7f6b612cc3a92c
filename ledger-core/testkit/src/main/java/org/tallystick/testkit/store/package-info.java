/** Storage test support: an in-memory store with disk semantics, fault injection, and conformance tests for storage plug-ins. */
@Experimental
@NullMarked
package org.tallystick.testkit.store;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
