/** The protocols of the devices. Nothing here is promised to stay. */
package org.tallystick.signers.internal;
