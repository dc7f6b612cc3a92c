/**
 * The public side of version 1 of the Belenios protocol, as pure functions that pass contract code verification. Shared by the
 * contract, relay, trustee and verifier. Messages are stored as 32-byte words; this package writes their JSON but never parses
 * it.
 */
package org.tallystick.ballot.contract.internal;
