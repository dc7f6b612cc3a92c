/** Constant-time arithmetic on secrets, also used for ballots, and the trustee messages built with it. */
package org.tallystick.ballot.internal.secret;
