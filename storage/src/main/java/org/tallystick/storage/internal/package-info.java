/** Storage internals shared with other Tallystick modules. Not a stable API. */
package org.tallystick.storage.internal;
