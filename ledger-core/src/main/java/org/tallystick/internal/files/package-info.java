/** Atomic, durable and interrupt-safe file writes. */
package org.tallystick.internal.files;
