/** The record of a poll as a Belenios archive: how it is written, read and audited, and how a ballot is made. */
package org.tallystick.ballot.internal.record;
