/** Configures and starts a gateway, on its own port or on one that several ledgers share. */
@NullMarked
package org.tallystick.gateway.bootstrap;

import org.jspecify.annotations.NullMarked;
