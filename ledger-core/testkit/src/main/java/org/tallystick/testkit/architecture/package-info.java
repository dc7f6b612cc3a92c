/**
 * Architecture rules that the build enforces: banned calls, dependency direction, and types exposed by the public API. Each
 * library module extends {@link org.tallystick.testkit.architecture.ArchitectureContract}.
 */
@Experimental
@NullMarked
package org.tallystick.testkit.architecture;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
