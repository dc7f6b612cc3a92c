/** Secret ballots using the Belenios protocol: trustee, registrar, relay, export and verifier. */
package org.tallystick.ballot;
