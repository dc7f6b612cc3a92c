/** The implementation of the gateway. It is no part of the public API and changes without notice. */
package org.tallystick.gateway.internal;
