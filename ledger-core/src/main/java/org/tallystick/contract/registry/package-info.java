/** Built-in registry of active and pending contract versions. */
@NullMarked
package org.tallystick.contract.registry;

import org.jspecify.annotations.NullMarked;
