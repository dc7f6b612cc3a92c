/** Configures and starts a gateway, on its own port or on one that several ledgers share. */
package org.tallystick.gateway.bootstrap;
