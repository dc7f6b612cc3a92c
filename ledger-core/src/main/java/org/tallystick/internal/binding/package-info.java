/** Converts Java records to and from JSON, for the gateway and the application kit. */
package org.tallystick.internal.binding;
