/** Writing, reading and auditing a poll's record as a Belenios archive, and ballot encryption. */
package org.tallystick.ballot.internal.record;
