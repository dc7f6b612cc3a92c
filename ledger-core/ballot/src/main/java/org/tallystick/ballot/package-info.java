/** Secret ballots by the Belenios protocol: trustee, registrar, relay, export and verifier. */
package org.tallystick.ballot;
