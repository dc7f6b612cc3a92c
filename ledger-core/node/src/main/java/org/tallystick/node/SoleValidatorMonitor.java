package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Subscription;
import org.tallystick.node.internal.tenant.TenantFiles;

/**
 * Writes a marker file next to the keys once other validators join a network that this node created alone.
 *
 * <p>A node that has lost its store cannot learn this from an old backup or the genesis. A host writes the same marker for its
 * tenants. Thread-safe.
 */
final class SoleValidatorMonitor implements LedgerService {
    private static final Logger LOG = LoggerFactory.getLogger(SoleValidatorMonitor.class);

    private final Path directory;
    private Ledger ledger; // guarded by this, as is the next field
    private Subscription blocks; // null while there is nothing to watch

    SoleValidatorMonitor(Path directory) {
        this.directory = directory;
    }

    @Override
    public synchronized void start(Ledger node) {
        ledger = node;
        boolean isFounder = node.genesis().validators().indexOf(node.nodeId()).isPresent();
        if (isFounder
                && node.genesis().governance().isPresent()
                && TenantFiles.wasAlwaysSoleValidator(directory, node.genesis())) {
            blocks = node.chain().subscribe(node.head().height() + 1, block -> check());
            check();
        }
    }

    private synchronized void check() {
        if (blocks != null && TenantFiles.hasOtherValidators(ledger)) {
            try {
                TenantFiles.markNotAlone(directory);
                stop();
            } catch (IOException e) {
                LOG.warn("cannot record in {} that the ledger has other validators: {}", directory, e.toString());
            }
        }
    }

    private void stop() {
        if (blocks != null) {
            blocks.close();
            blocks = null;
        }
    }

    @Override
    public synchronized void close() {
        check(); // the last block may not have been delivered yet
        stop();
    }
}
