package org.tallystick.node.internal.tenant;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.p2p.PeerPort;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.internal.DirectoryLock;
import org.tallystick.support.AtomicFiles;

/**
 * Persistent registry of all ledgers known to a host, past and present, with one atomically replaced file each. Only one
 * process can open it at a time. Thread-safe; lookups by name never block on the disk.
 */
public final class TenantRegistry implements AutoCloseable {
    /** The maximum number of tenants per host. */
    public static final int MAX_TENANTS = PeerPort.MAX_LEDGERS;

    private static final int ID_BYTES = 8;
    private static final String SUFFIX = ".json";

    private final Path directory;
    private final DirectoryLock lock;
    private final HostRef self;
    private final SpareFiles spares; // guarded by this
    private final Map<Hash, TenantRecord> byChain = new HashMap<>(); // guarded by this
    private final NavigableMap<String, TenantRecord> withFiles = new ConcurrentSkipListMap<>(); // written under this

    /** Records that are unreadable or whose last write has an unknown outcome, mapped to the reason. */
    private final Map<Hash, String> inDoubt = new ConcurrentSkipListMap<>();

    private TenantRegistry(Path directory, DirectoryLock lock, HostRef self) {
        this.directory = directory;
        this.lock = lock;
        this.self = self;
        this.spares = new SpareFiles(directory);
    }

    /**
     * Opens the registry in a directory, creating it if necessary.
     *
     * @param address at which the organisation's other hosts reach this one; may be empty
     * @throws StorageException of the kind {@code LOCKED} when another host has it open
     */
    public static TenantRegistry open(Path directory, String address) throws IOException {
        AtomicFiles.createOwnerOnlyDirectory(directory);
        AtomicFiles.syncDirectory(directory.getParent());
        DirectoryLock lock = lock(directory);
        try {
            TenantRegistry register = new TenantRegistry(directory, lock, new HostRef(idIn(directory), address));
            AtomicFiles.syncDirectory(
                    directory); // a killed process may have left a record visible, but not yet durable
            for (String file : AtomicFiles.namesIn(directory)) {
                if (file.matches("[0-9a-f]{64}\\" + SUFFIX)) {
                    register.load(Hash.fromHex(file.replace(SUFFIX, "")));
                }
            }
            register.spares.replenish();
            return register;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static DirectoryLock lock(Path directory) throws IOException {
        try {
            return DirectoryLock.acquire(directory);
        } catch (StorageException e) {
            throw new StorageException(e.kind(), "another host runs in " + directory.getParent(), e);
        }
    }

    private static String idIn(Path directory) throws IOException {
        Path file = directory.resolve("host-id");
        if (Files.notExists(file)) {
            AtomicFiles.replaceText(file, HexFormat.of().formatHex(AesGcm.random(ID_BYTES)));
        }
        return InputFiles.readText(file, StandardCharsets.UTF_8).strip();
    }

    private Path fileOf(Hash chain) {
        return directory.resolve(chain.toHex() + SUFFIX);
    }

    private synchronized void load(Hash chain) {
        try {
            if (inDoubt.containsKey(chain)) {
                AtomicFiles.syncDirectory(directory);
            }
            if (!Files.notExists(fileOf(chain))) {
                cache(TenantRecord.parse(InputFiles.readText(fileOf(chain), StandardCharsets.UTF_8)));
            }
            inDoubt.remove(chain);
        } catch (IOException | MalformedException e) {
            inDoubt.put(chain, "The record " + fileOf(chain) + " cannot be read: " + e.getMessage());
        }
    }

    private void cache(TenantRecord next) {
        TenantRecord before = byChain.put(next.chain(), next);
        if (next.stage().hasFiles()) {
            withFiles.put(next.name(), next);
        } else if (before != null) {
            withFiles.remove(before.name(), before);
        }
    }

    /** This host. */
    public HostRef self() {
        return self;
    }

    /** Returns a ledger's record; throws {@link LedgerException} if the record is in doubt. */
    public synchronized Optional<TenantRecord> of(Hash chain) {
        if (inDoubt.containsKey(chain)) {
            load(chain);
        }
        if (inDoubt.containsKey(chain)) {
            throw new LedgerException(inDoubt.get(chain));
        }
        return Optional.ofNullable(byChain.get(chain));
    }

    /** Looks up a tenant on this host by name. */
    public Optional<TenantRecord> named(String name) {
        return Optional.ofNullable(withFiles.get(name));
    }

    /** Returns all tenants with files on this host, sorted by name. */
    public Collection<TenantRecord> tenants() {
        return List.copyOf(withFiles.values());
    }

    /** Returns a warning for each in-doubt record. */
    public List<String> problems() {
        return List.copyOf(inDoubt.values());
    }

    /** Reloads in-doubt records, in case the disk has recovered or an operator has repaired them. */
    public void reread() {
        List.copyOf(inDoubt.keySet()).forEach(this::load);
    }

    /** Durably replaces a ledger's record. For a tenant, this also works on a full disk, so that it can be destroyed or migrated. */
    public synchronized void put(TenantRecord next) throws IOException {
        try {
            write(next);
        } catch (IOException e) {
            inDoubt.put(next.chain(), "The record " + fileOf(next.chain()) + " cannot be written: " + e.getMessage());
            throw e;
        }
        inDoubt.remove(next.chain());
        cache(next);
        spares.replenish();
    }

    private void write(TenantRecord next) throws IOException {
        try {
            AtomicFiles.replaceText(fileOf(next.chain()), next.toJson());
        } catch (IOException e) {
            TenantRecord before = byChain.get(next.chain());
            if (before == null || !before.stage().hasFiles() || !spares.replace(fileOf(next.chain()), next.toJson())) {
                throw e;
            }
        }
    }

    /** Records a new local tenant, after checking {@link #rejectionReason} again. */
    public synchronized void admit(TenantRecord tenant) throws IOException {
        Optional<String> obstacle = rejectionReason(tenant);
        if (obstacle.isPresent()) {
            throw new LedgerException(obstacle.get());
        }
        put(tenant);
    }

    /** Returns why this host cannot accept a ledger under a name. A copy that is leaving or has left is not a conflict. */
    public synchronized Optional<String> rejectionReason(TenantRecord wanted) {
        Optional<TenantRecord> known = of(wanted.chain());
        Stage stage = known.map(TenantRecord::stage).orElse(Stage.AWAY);
        if (stage == Stage.DESTROYING || stage == Stage.DESTROYED) {
            return Optional.of("the ledger " + wanted.chain() + " was destroyed on " + self
                    + " with its votes, so this validator could equivocate; create one with another name, or from"
                    + " a newer template");
        } else if (stage == Stage.HERE
                || (stage.hasFiles() && !known.get().name().equals(wanted.name()))) {
            return Optional.of(
                    self + " has this ledger already, as " + known.get().name());
        } else if (named(wanted.name())
                .filter(other -> !other.chain().equals(wanted.chain()))
                .isPresent()) {
            return Optional.of(self + " has another ledger with the name " + wanted.name());
        } else if (!stage.hasFiles() && withFiles.size() >= MAX_TENANTS) {
            return Optional.of(self + " has " + MAX_TENANTS + " tenants, which is the maximum");
        }
        return Optional.empty();
    }

    /**
     * Records that a host is starting a ledger without votes. The claim is granted to one host only, and is idempotent.
     *
     * @param declaredLosses may have the {@link HostRef#lossCode} of the host that had the ledger before
     * @return the ledger's generation as this host knows it
     * @throws LedgerException with the reason when it is refused
     */
    public synchronized long claim(TenantRecord claim, Collection<String> declaredLosses) throws IOException {
        Optional<String> obstacle = rejectionReason(claim);
        if (obstacle.isPresent()) {
            throw new LedgerException(obstacle.get());
        }
        TenantRecord known = of(claim.chain()).orElse(claim.in(Stage.AWAY));
        String lossCode = known.holder().lossCode(claim.chain());
        if (known.stage().hasFiles()) {
            throw new LedgerException("the ledger is moving from " + self + " to " + known.holder());
        } else if (!known.holder().id().equals(claim.holder().id()) && !declaredLosses.contains(lossCode)) {
            throw new LedgerException("the ledger was created on, or has moved to, " + known.holder()
                    + "; continue there. Only if that host is permanently lost, add the tenant's setting declare-loss="
                    + lossCode);
        }
        put(claim.in(Stage.AWAY, known.generation(), claim.holder()));
        return known.generation();
    }

    @Override
    public void close() {
        lock.close();
    }
}
