package org.tallystick.internal.attachment;

import org.tallystick.crypto.Signer;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/**
 * What a node is given to keep attachments.
 *
 * @param store keeps the files
 * @param vault keeps the root key
 * @param nodeKey signs custody and the node's calls
 * @param salts {@link SaltSource#SECURE}, except in a simulation
 * @param options what the host has set
 */
public record HolderSetup(
        AttachmentStore store, KeyVault vault, Signer nodeKey, SaltSource salts, HolderOptions options) {}
