/** Ballot admission at a relay, and the format of voting codes. */
package org.tallystick.ballot.internal.relay;
