/** Files that are written whole and durably, also on a thread that is interrupted. */
package org.tallystick.internal.files;
