/** Arithmetic on secrets in constant time, for ballots too, and the messages that a trustee makes with it. */
package org.tallystick.ballot.internal.secret;
