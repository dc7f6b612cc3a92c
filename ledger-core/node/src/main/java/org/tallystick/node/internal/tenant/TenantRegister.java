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
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.p2p.PeerPort;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.internal.DirectoryLock;

/**
 * The records of all ledgers that a host has, has had, or has heard of: one file each, replaced in one step. One process at a time
 * has it open. Safe for use by several threads; looking a name up never waits for the disk.
 */
public final class TenantRegister implements AutoCloseable {
    /** The most tenants of one host. */
    public static final int MAX_TENANTS = PeerPort.MAX_LEDGERS;

    private static final int ID_BYTES = 8;
    private static final String SUFFIX = ".json";

    private final Path directory;
    private final DirectoryLock lock;
    private final HostRef self;
    private final SpareFiles spares; // guarded by this
    private final Map<Hash, TenantRecord> byChain = new HashMap<>(); // guarded by this
    private final NavigableMap<String, TenantRecord> withFiles = new ConcurrentSkipListMap<>(); // written under this

    /** Records that could not be read, or whose last write may or may not have happened; with the reason. */
    private final Map<Hash, String> doubtful = new ConcurrentSkipListMap<>();

    private TenantRegister(Path directory, DirectoryLock lock, HostRef self) {
        this.directory = directory;
        this.lock = lock;
        this.self = self;
        this.spares = new SpareFiles(directory);
    }

    /**
     * Opens the register in a directory, which is made if it is missing.
     *
     * @param address at which the organisation's other hosts reach this one; may be empty
     * @throws StorageException of the kind {@code LOCKED} when another host has it open
     */
    public static TenantRegister open(Path directory, String address) throws IOException {
        FileTrees.makeDirectory(directory);
        DirectoryLock lock = lock(directory);
        try {
            TenantRegister register = new TenantRegister(directory, lock, new HostRef(idIn(directory), address));
            FileTrees.sync(directory); // a killed process may have left a record visible, but not yet durable
            for (String file : FileTrees.namesIn(directory)) {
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
            FileTrees.write(file, HexFormat.of().formatHex(AesGcm.random(ID_BYTES)));
        }
        return Files.readString(file, StandardCharsets.UTF_8).strip();
    }

    private Path fileOf(Hash chain) {
        return directory.resolve(chain.toHex() + SUFFIX);
    }

    private synchronized void load(Hash chain) {
        try {
            if (doubtful.containsKey(chain)) {
                FileTrees.sync(directory);
            }
            if (!Files.notExists(fileOf(chain))) {
                remember(TenantRecord.parse(Files.readString(fileOf(chain))));
            }
            doubtful.remove(chain);
        } catch (IOException | MalformedException e) {
            doubtful.put(chain, "The record " + fileOf(chain) + " cannot be read: " + e.getMessage());
        }
    }

    private void remember(TenantRecord next) {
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

    /** The record of a ledger; throws {@link LedgerException} if it is not known for certain. */
    public synchronized Optional<TenantRecord> of(Hash chain) {
        if (doubtful.containsKey(chain)) {
            load(chain);
        }
        if (doubtful.containsKey(chain)) {
            throw new LedgerException(doubtful.get(chain));
        }
        return Optional.ofNullable(byChain.get(chain));
    }

    /** The tenant that has a name on this host. */
    public Optional<TenantRecord> named(String name) {
        return Optional.ofNullable(withFiles.get(name));
    }

    /** All tenants that have files on this host, by name. */
    public Collection<TenantRecord> tenants() {
        return List.copyOf(withFiles.values());
    }

    /** A sentence for each record that is not known for certain. */
    public List<String> problems() {
        return List.copyOf(doubtful.values());
    }

    /** Reads the records again that are not known for certain, since the disk or an operator may have mended them. */
    public void reread() {
        List.copyOf(doubtful.keySet()).forEach(this::load);
    }

    /**
     * Replaces the record of a ledger; it is on the disk when this returns. That of a tenant can be replaced on a full disk too, so
     * that it can be destroyed or moved away.
     */
    public synchronized void put(TenantRecord next) throws IOException {
        try {
            write(next);
        } catch (IOException e) {
            doubtful.put(next.chain(), "The record " + fileOf(next.chain()) + " cannot be written: " + e.getMessage());
            throw e;
        }
        doubtful.remove(next.chain());
        remember(next);
        spares.replenish();
    }

    private void write(TenantRecord next) throws IOException {
        try {
            FileTrees.write(fileOf(next.chain()), next.toJson());
        } catch (IOException e) {
            TenantRecord before = byChain.get(next.chain());
            if (before == null || !before.stage().hasFiles() || !spares.replace(fileOf(next.chain()), next.toJson())) {
                throw e;
            }
        }
    }

    /** Records a tenant that begins here, unless the {@link #obstacleTo} it has appeared meanwhile. */
    public synchronized void admit(TenantRecord tenant) throws IOException {
        Optional<String> obstacle = obstacleTo(tenant);
        if (obstacle.isPresent()) {
            throw new LedgerException(obstacle.get());
        }
        put(tenant);
    }

    /** Why this host cannot take a ledger under a name. A copy of it that is leaving or has left is no obstacle. */
    public synchronized Optional<String> obstacleTo(TenantRecord wanted) {
        Optional<TenantRecord> known = of(wanted.chain());
        Stage stage = known.map(TenantRecord::stage).orElse(Stage.AWAY);
        if (stage == Stage.DESTROYING || stage == Stage.DESTROYED) {
            return Optional.of("the ledger " + wanted.chain() + " was destroyed on " + self + " with its votes, so this"
                    + " validator could contradict them; found one with another name, or from a newer template");
        } else if (stage == Stage.HERE
                || (stage.hasFiles() && !known.get().name().equals(wanted.name()))) {
            return Optional.of(
                    self + " has this ledger already, as " + known.get().name());
        } else if (named(wanted.name())
                .filter(other -> !other.chain().equals(wanted.chain()))
                .isPresent()) {
            return Optional.of(self + " has another ledger with the name " + wanted.name());
        } else if (!stage.hasFiles() && withFiles.size() >= MAX_TENANTS) {
            return Optional.of(self + " has " + MAX_TENANTS + " tenants, and takes no more");
        }
        return Optional.empty();
    }

    /**
     * Notes that the holder of a record begins its ledger without votes. It is granted to one host only, and may be repeated.
     *
     * @param declaredLosses may have the {@link HostRef#lossCode} of the host that had the ledger before
     * @return the ledger's generation as this host knows it
     * @throws LedgerException with the reason when it is refused
     */
    public synchronized long claim(TenantRecord claim, Collection<String> declaredLosses) throws IOException {
        Optional<String> obstacle = obstacleTo(claim);
        if (obstacle.isPresent()) {
            throw new LedgerException(obstacle.get());
        }
        TenantRecord known = of(claim.chain()).orElse(claim.in(Stage.AWAY));
        String lossCode = known.holder().lossCode(claim.chain());
        if (known.stage().hasFiles()) {
            throw new LedgerException("the ledger is moving from " + self + " to " + known.holder());
        } else if (!known.holder().id().equals(claim.holder().id()) && !declaredLosses.contains(lossCode)) {
            throw new LedgerException("the ledger was founded on, or has moved to, " + known.holder()
                    + "; go on there. Only if it is gone for good, add the tenant's setting declare-loss=" + lossCode);
        }
        put(claim.in(Stage.AWAY, known.generation(), claim.holder()));
        return known.generation();
    }

    @Override
    public void close() {
        lock.close();
    }
}
