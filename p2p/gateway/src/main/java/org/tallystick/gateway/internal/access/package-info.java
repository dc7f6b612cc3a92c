/** Checks the statements of readers, and decides what each may read and who pays for its requests. */
package org.tallystick.gateway.internal.access;
