package org.tallystick.spi.attachments;

import org.tallystick.crypto.Signer;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.support.Experimental;

/**
 * The dependencies that a node needs to store attachments.
 *
 * @param store keeps the files
 * @param vault keeps the root key
 * @param nodeKey signs custody and the node's calls
 * @param salts {@link SaltSource#SECURE}, except in a simulation
 * @param options what the host has set
 */
@Experimental
public record CustodianSetup(
        AttachmentStore store, KeyVault vault, Signer nodeKey, SaltSource salts, CustodianOptions options) {}
