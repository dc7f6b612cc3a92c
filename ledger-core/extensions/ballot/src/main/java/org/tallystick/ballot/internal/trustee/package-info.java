/** A trustee's background tasks and persistent state. */
package org.tallystick.ballot.internal.trustee;
