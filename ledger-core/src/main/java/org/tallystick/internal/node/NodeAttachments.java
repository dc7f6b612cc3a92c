package org.tallystick.internal.node;

import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.internal.node.lifecycle.LedgerServices;
import org.tallystick.model.NodeId;
import org.tallystick.spi.attachments.CustodianService;

/** The attachment service of a custodian, which survives node restarts. On other nodes it is absent. Thread-safe. */
final class NodeAttachments {
    private final EarlyRequestBuffer requests = new EarlyRequestBuffer();
    private volatile Optional<CustodianService> service = Optional.empty();
    private volatile boolean isAwaited;

    NodeAttachments(boolean isCustodian) {
        this.isAwaited = isCustodian;
    }

    /** Attachments start last and close first, so the projection is available for as long as they confirm erasures. */
    void start(CustodianService opened, LedgerServices services, Ledger ledger) {
        service = Optional.of(opened);
        services.add(opened);
        isAwaited = false;
        opened.start(ledger);
        requests.open(opened::received);
    }

    /** Returns whether the service is yet to open. The other services are already running, and may need attachments. */
    boolean isAwaited() {
        return isAwaited;
    }

    void onMessage(NodeId from, byte[] payload) {
        requests.received(from, payload);
    }

    void onDisconnected(NodeId peer) {
        service.ifPresent(open -> open.disconnected(peer));
    }

    void onFinalBlocks() {
        service.ifPresent(CustodianService::onFinalBlocks);
    }
}
