/** Finds consensus engines by name: the built-in ones, and plug-ins on the class path or in jar files. */
@NullMarked
package org.tallystick.consensus.registry;

import org.jspecify.annotations.NullMarked;
