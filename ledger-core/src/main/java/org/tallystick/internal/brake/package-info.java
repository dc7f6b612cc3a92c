/** The brake: what counts and stops the code of loaded contracts while it runs. */
package org.tallystick.internal.brake;
