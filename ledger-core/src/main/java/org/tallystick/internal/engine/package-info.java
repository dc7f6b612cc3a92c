/** Hosts the consensus engine: hands it events on one thread, carries out its effects, and sends and receives its messages. */
package org.tallystick.internal.engine;
