/**
 * The public side of the Belenios protocol, version 1, as pure functions that pass the check of contract code. Contract, relay,
 * trustee and verifier all use it. Messages are held as words of 32 bytes; their JSON is written here, and never parsed.
 */
package org.tallystick.contracts.poll.internal;
