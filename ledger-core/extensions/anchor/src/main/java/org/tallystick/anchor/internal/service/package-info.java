/** The anchor service's background tasks, which read their progress from the ledger and the disk, and their threads. */
package org.tallystick.anchor.internal.service;
