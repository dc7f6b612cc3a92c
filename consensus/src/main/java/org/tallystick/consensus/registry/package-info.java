/** Finds consensus engines by name: the built-in ones, and plug-ins on the class path or in jar files. */
package org.tallystick.consensus.registry;
