/** Single-node test fixtures: a transport without peers and a simple sequencer engine. */
package org.tallystick.testkit.node;
