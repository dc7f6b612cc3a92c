/** What a trustee does for a poll, step by step, and what it keeps on the disk. */
package org.tallystick.ballot.internal.trustee;
