package org.tallystick.node;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.node.internal.tenant.TenantNames;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;

/**
 * Reconciles each tenant's ledger and files with its record. Every change writes the record first and then calls
 * {@link #reconcile}, which also runs on startup after a crash. Thread-safe.
 */
final class Tenants {
    private final NodeSettings host;
    private final TenantRegistry registry;
    private final TenantFiles files;
    private final SharedResources resources;
    private final Map<String, TenantSlot> slots = new ConcurrentHashMap<>();
    private volatile boolean closing;

    Tenants(NodeSettings host, TenantRegistry registry, SharedResources resources) {
        this.host = host;
        this.registry = registry;
        this.files = new TenantFiles(host.path(Setting.DIRECTORY));
        this.resources = resources;
    }

    TenantRegistry registry() {
        return registry;
    }

    TenantFiles files() {
        return files;
    }

    TenantSettings settingsOf(String name) {
        return new TenantSettings(host, name);
    }

    /** Returns the slot for a name, creating it on first use. */
    TenantSlot slot(String name) {
        return slots.computeIfAbsent(TenantNames.require(name), TenantSlot::new);
    }

    Optional<TenantSlot.Open> open(String name) {
        return Optional.ofNullable(slots.get(name)).flatMap(TenantSlot::open);
    }

    /** Runs a step under the tenant's lock and in its log scope. I/O failures are thrown as {@link LedgerException}. */
    void change(String name, TenantSlot.Step step) {
        TenantSlot slot = slot(name);
        slot.logScope.run(() -> runLocked(slot, step));
    }

    private void runLocked(TenantSlot slot, TenantSlot.Step step) {
        slot.lock.lock();
        try {
            if (closing) {
                throw new LedgerException("the host is closed");
            }
            step.run(slot);
        } catch (IOException e) {
            throw new LedgerException(slot.name + ": " + (e.getClass() == IOException.class ? e.getMessage() : e), e);
        } finally {
            slot.lock.unlock();
        }
    }

    /** Runs a step and records its outcome in the tenant's status. The caller holds the lock. */
    void runAndRecordOutcome(TenantSlot slot, TenantSlot.Step step) throws IOException {
        try {
            step.run(slot);
            slot.succeeded();
        } catch (IOException | RuntimeException | Error e) {
            slot.failed(e);
            throw e;
        }
    }

    /** Writes the initial record of a fully staged tenant. The caller must hold the lock. */
    void admit(TenantRecord tenant) throws IOException {
        try {
            registry.admit(tenant);
        } catch (LedgerException rejection) {
            files.discardStagingDirectory(tenant);
            throw rejection;
        } catch (IOException e) {
            // The record may have been written anyway. If that is in doubt, this throws and the staging directory is
            // kept.
            if (registry.of(tenant.chain()).filter(tenant::equals).isEmpty()) {
                files.discardStagingDirectory(tenant);
            }
            throw e;
        }
    }

    /** Whether {@link #reconcile}, or a hand-over, has nothing to do. */
    boolean isReconciled(TenantRecord tenant) {
        TenantSlot slot = slot(tenant.name());
        return tenant.stage() == Stage.HERE && (tenant.suspended() ? slot.open().isEmpty() : slot.isLive());
    }

    /** Applies the recorded desired state, without contacting other hosts. The caller holds the lock. */
    void reconcile(TenantSlot slot) throws IOException {
        Optional<TenantRecord> found = registry.named(slot.name);
        if (found.isEmpty()) {
            return;
        }
        TenantRecord tenant = found.get();
        boolean shouldRun = tenant.stage() == Stage.HERE && !tenant.suspended();
        if (shouldRun && slot.isLive()) {
            return;
        } else if (shouldRun) {
            slot.open()
                    .ifPresent(failed ->
                            slot.recordRestart(failed.ledger().health().describe()));
        }
        slot.close();
        if (tenant.stage() == Stage.MOVED) {
            files.requireRemovable(tenant);
            files.remove(tenant);
            registry.put(tenant.in(Stage.AWAY));
            files.clearRemovalMarker(tenant);
        } else if (tenant.stage() == Stage.DESTROYING) {
            files.requireRemovable(tenant);
            MirrorDirectory.discard(settingsOf(tenant.name()), tenant.chain());
            files.remove(tenant);
            resources.dropSchema(tenant.name(), tenant.chain());
            registry.put(tenant.in(Stage.DESTROYED));
            files.clearRemovalMarker(tenant);
        } else {
            files.complete(tenant);
        }
        if (shouldRun && !closing) {
            open(slot, tenant);
            files.clearLossMarker(tenant);
        }
    }

    private void open(TenantSlot slot, TenantRecord tenant) {
        NodeSettings settings = host.ofTenant(slot.name);
        try {
            // The record fences a chain id, so no other ledger may run under it.
            if (!GenesisCodec.chainId(settings.genesis()).equals(tenant.chain())) {
                throw new LedgerException(settings.path(Setting.GENESIS) + " is not the genesis of " + tenant.chain()
                        + "; restore the original file");
            }
            slot.opened(resources.open(slot.name, settings, name -> open(name).map(TenantSlot.Open::ledger)), settings);
        } catch (RuntimeException | Error e) {
            settings.close();
            throw e;
        }
    }

    /** Rejects further changes, and returns the slots that the caller must close. */
    Collection<TenantSlot> beginClosing() {
        closing = true;
        return slots.values();
    }
}
