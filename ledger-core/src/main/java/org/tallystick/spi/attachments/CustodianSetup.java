package org.tallystick.spi.attachments;

import java.util.Optional;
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
 * @param mirror keeps a second copy of each attachment
 * @param needsSecondCopy whether the node refuses a deposit as a sole custodian without a mirror
 */
@Experimental
public record CustodianSetup(
        AttachmentStore store,
        KeyVault vault,
        Signer nodeKey,
        SaltSource salts,
        CustodianOptions options,
        Optional<MirrorSetup> mirror,
        boolean needsSecondCopy) {}
