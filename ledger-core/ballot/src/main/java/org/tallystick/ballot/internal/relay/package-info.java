/** How a relay judges ballots, and the form of voters' codes. */
package org.tallystick.ballot.internal.relay;
