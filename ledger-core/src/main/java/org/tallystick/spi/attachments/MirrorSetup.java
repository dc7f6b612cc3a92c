package org.tallystick.spi.attachments;

import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.support.Experimental;

/**
 * The place of a custodian's second copies.
 *
 * @param store keeps the files; it is opened again after it was unreachable
 * @param vault keeps the mirror's own root key
 */
@Experimental
public record MirrorSetup(AttachmentStore store, KeyVault vault) {}
