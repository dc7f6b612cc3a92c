package org.tallystick.attachments.internal;

import org.tallystick.spi.attachments.AttachmentLink;

/**
 * Components shared by all attachment tasks and requests. Each guards its own state.
 *
 * @param link the node
 * @param runtime the clock and threads
 * @param registry the local view of the on-chain registry
 * @param lease determines whether the node may serve
 * @param limiter the transfer rate limiter
 * @param store the files, keys and access log
 * @param peers the client for other custodians
 */
record CustodianContext(
        AttachmentLink link,
        CustodianRuntime runtime,
        AttachmentRegistryClient registry,
        CustodianLease lease,
        TransferLimiter limiter,
        CustodianStore store,
        CustodianClient peers) {

    SealedFiles files() {
        return store.files();
    }
}
