/** State keys and the storage format of state rows. */
package org.tallystick.internal.execution.state;
