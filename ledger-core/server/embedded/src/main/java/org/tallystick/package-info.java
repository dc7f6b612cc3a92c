/** The entry point for applications: {@link org.tallystick.Tallystick#open} opens a ledger in a directory. */
package org.tallystick;
