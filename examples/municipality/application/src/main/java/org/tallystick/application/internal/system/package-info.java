/** The kit's access to the operating system. */
package org.tallystick.application.internal.system;
