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
import org.tallystick.node.internal.tenant.TenantRegister;

/**
 * Makes the ledger and the files of each tenant follow its record. Every change first writes the record and then calls {@link
 * #settle}, and so does a start after a kill. Safe for use by several threads.
 */
final class Tenants {
    private final NodeSettings host;
    private final TenantRegister register;
    private final TenantFiles files;
    private final SharedResources resources;
    private final Map<String, TenantSlot> slots = new ConcurrentHashMap<>();
    private volatile boolean closing;

    Tenants(NodeSettings host, TenantRegister register, SharedResources resources) {
        this.host = host;
        this.register = register;
        this.files = new TenantFiles(host.path(Setting.DIRECTORY));
        this.resources = resources;
    }

    TenantRegister register() {
        return register;
    }

    TenantFiles files() {
        return files;
    }

    TenantSettings settingsOf(String name) {
        return new TenantSettings(host, name);
    }

    /** The slot of a name, which is made if it is the first use. */
    TenantSlot slot(String name) {
        return slots.computeIfAbsent(TenantNames.require(name), TenantSlot::new);
    }

    Optional<TenantSlot.Open> open(String name) {
        return Optional.ofNullable(slots.get(name)).flatMap(TenantSlot::open);
    }

    /** Runs a step when no other is under way for that name. A failure of the disk or network is a {@link LedgerException}. */
    void change(String name, TenantSlot.Step step) {
        TenantSlot slot = slot(name);
        slot.lock.lock();
        try {
            if (closing) {
                throw new LedgerException("the host is closed");
            }
            step.run(slot);
        } catch (IOException e) {
            throw new LedgerException(name + ": " + (e.getClass() == IOException.class ? e.getMessage() : e), e);
        } finally {
            slot.lock.unlock();
        }
    }

    /** Runs a step, and keeps its outcome as the tenant's problem. The caller holds the lock. */
    void reporting(TenantSlot slot, TenantSlot.Step step) throws IOException {
        try {
            step.run(slot);
            slot.succeeded();
        } catch (IOException | RuntimeException | Error e) {
            slot.failed(e);
            throw e;
        }
    }

    /** Writes the first record of a tenant whose draft is complete. The caller holds the lock. */
    void admit(TenantRecord tenant) throws IOException {
        try {
            register.admit(tenant);
        } catch (LedgerException refused) {
            files.discardDraft(tenant);
            throw refused;
        } catch (IOException e) {
            // The record may exist all the same. If that cannot be known, this throws, and the draft stays.
            if (register.of(tenant.chain()).filter(tenant::equals).isEmpty()) {
                files.discardDraft(tenant);
            }
            throw e;
        }
    }

    /** Whether {@link #settle}, or a hand-over, has nothing to do. */
    boolean isSettled(TenantRecord tenant) {
        TenantSlot slot = slot(tenant.name());
        return tenant.stage() == Stage.HERE
                && (tenant.suspended() ? slot.open().isEmpty() : slot.isSound() && !hasUnnotedValidators(slot));
    }

    private boolean hasUnnotedValidators(TenantSlot slot) {
        return slot.open()
                .map(TenantSlot.Open::ledger)
                .filter(TenantFiles::hasOtherValidators)
                .filter(ledger -> TenantFiles.wasAlwaysAlone(files.of(slot.name), ledger.genesis()))
                .isPresent();
    }

    /** A restore must know of other validators also when the store can no longer be read. The caller holds the lock. */
    void noteValidators(TenantSlot slot) throws IOException {
        if (hasUnnotedValidators(slot)) {
            TenantFiles.noteNotAlone(files.of(slot.name));
        }
    }

    /** Does what the record asks for, short of talking to another host. The caller holds the lock. */
    void settle(TenantSlot slot) throws IOException {
        Optional<TenantRecord> found = register.named(slot.name);
        if (found.isEmpty()) {
            return;
        }
        TenantRecord tenant = found.get();
        if (tenant.stage() == Stage.HERE) {
            noteValidators(slot);
        }
        boolean shouldRun = tenant.stage() == Stage.HERE && !tenant.suspended();
        if (shouldRun && slot.isSound()) {
            return;
        } else if (shouldRun) {
            slot.open()
                    .ifPresent(failed -> slot.restarts(failed.ledger().health().describe()));
        }
        slot.close();
        if (tenant.stage() == Stage.MOVED) {
            files.requireRemovable(tenant);
            files.remove(tenant);
            register.put(tenant.in(Stage.AWAY));
            files.forgetRemoval(tenant);
        } else if (tenant.stage() == Stage.DESTROYING) {
            files.requireRemovable(tenant);
            files.remove(tenant);
            resources.dropSchema(tenant.name(), tenant.chain());
            register.put(tenant.in(Stage.DESTROYED));
            files.forgetRemoval(tenant);
        } else {
            files.complete(tenant);
        }
        if (shouldRun && !closing) {
            open(slot, tenant);
            files.forgetLoss(tenant);
        }
    }

    private void open(TenantSlot slot, TenantRecord tenant) {
        NodeSettings settings = host.ofTenant(slot.name);
        try {
            // The record fences a chain id, so no other ledger may run under it.
            if (!GenesisCodec.chainId(settings.genesis()).equals(tenant.chain())) {
                throw new LedgerException(settings.path(Setting.GENESIS) + " is not the genesis of " + tenant.chain()
                        + "; put that back");
            }
            slot.opened(resources.open(slot.name, settings, name -> open(name).map(TenantSlot.Open::ledger)), settings);
        } catch (RuntimeException | Error e) {
            settings.close();
            throw e;
        }
    }

    /** Refuses further changes, and returns the slots that the caller must close. */
    Collection<TenantSlot> beginClosing() {
        closing = true;
        return slots.values();
    }
}
