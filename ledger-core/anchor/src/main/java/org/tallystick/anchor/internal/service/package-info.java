/** The work of the anchor service: steps that read where they stand from the ledger and the disk, and the threads that take them. */
package org.tallystick.anchor.internal.service;
