/** Built-in permissioning contract for organisations, nodes and accounts. */
@NullMarked
package org.tallystick.contract.members;

import org.jspecify.annotations.NullMarked;
