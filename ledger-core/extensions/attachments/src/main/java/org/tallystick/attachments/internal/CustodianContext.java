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
 * @param mirror the second copies
 * @param clock the time up to which data may be destroyed
 */
record CustodianContext(
        AttachmentLink link,
        CustodianRuntime runtime,
        AttachmentRegistryClient registry,
        CustodianLease lease,
        TransferLimiter limiter,
        CustodianStore store,
        CustodianClient peers,
        AttachmentMirror mirror,
        CustodianClock clock) {

    SealedFiles files() {
        return store.files();
    }
}
