/** Secret ballots using the Belenios protocol: trustee, registrar, relay, export and verifier. */
@NullMarked
package org.tallystick.ballot;

import org.jspecify.annotations.NullMarked;
