/** Built-in contract for role-based access control and the emergency stop. */
@NullMarked
package org.tallystick.contract.access;

import org.jspecify.annotations.NullMarked;
