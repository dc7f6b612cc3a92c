package org.tallystick.internal.attachment;

/**
 * The parts that all duties and requests of a node's attachments build on. Each part guards its own state.
 *
 * @param link the node
 * @param runtime its time and threads
 * @param register its view of the register
 * @param lease whether it may serve
 * @param limiter its pace
 * @param store its files, keys and log
 * @param peers its way to other holders
 */
record HolderParts(
        AttachmentLink link,
        HolderRuntime runtime,
        RegisterClient register,
        HolderLease lease,
        TransferLimiter limiter,
        HolderStore store,
        HolderClient peers) {

    SealedFiles files() {
        return store.files();
    }
}
