package org.tallystick.testkit.sim;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.tallystick.attachments.internal.KeyRing;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.testkit.store.InMemoryAttachments;

/**
 * A machine's simulated attachment volume and vault, which survive node crashes. It can fail, be unmounted, or crash the node
 * during a write. It tracks until when each attachment could have been recovered from it.
 */
public final class SimVolume {

    private static final long WRITE_NANOS = 250_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** The parsed name of an attachment file. */
    private record DataFile(String name, Hash commitment, int slot, String keyMark) {

        static final String PREFIX = "data-";

        static DataFile named(String name) {
            String[] fields = name.split("-");
            return new DataFile(name, Hash.fromHex(fields[1]), Integer.parseInt(fields[2]), fields[4]);
        }
    }

    private interface Change {
        void apply() throws IOException;
    }

    private final SimScheduler scheduler;
    private final SplittableRandom random;
    // includes deleted files whose copies could still be decrypted
    private final Set<DataFile> withLiveKey = new HashSet<>();
    private final Map<Hash, Long> lastSeen = new HashMap<>(); // in scheduler steps
    private final Set<String> corrupted = new HashSet<>();
    private InMemoryAttachments medium = new InMemoryAttachments();
    private boolean failing;
    private boolean mounted = true;
    private long writesUntilCrash = NEVER;
    private Runnable crash = () -> {};

    SimVolume(SimScheduler scheduler, long seed) {
        this.scheduler = scheduler;
        this.random = new SplittableRandom(seed);
    }

    /** Sets whether every write fails. */
    public void setFailing(boolean fails) {
        failing = fails;
    }

    /** While the volume is unmounted, all reads and writes fail. */
    public void setMounted(boolean isMounted) {
        mounted = isMounted;
    }

    /** Arms a crash during a future write, before or after it is durable. */
    public void crashDuring(int writesToSkip, Runnable onCrash) {
        writesUntilCrash = writesToSkip;
        crash = onCrash;
    }

    /** Heals all faults; lost data stays lost. */
    public void heal() {
        failing = false;
        mounted = true;
        writesUntilCrash = NEVER;
    }

    /** Destroys volume and vault. The node must be down. */
    public void wipe() {
        recordContents();
        medium = new InMemoryAttachments();
        withLiveKey.clear();
    }

    /** Flips a bit in each file of an attachment. */
    public void corrupt(Hash commitment) {
        for (DataFile file : filesOf(commitment)) {
            if (corrupted.add(file.name())) {
                medium.files.get(file.name())[0] ^= 1;
            }
        }
    }

    private List<DataFile> filesOf(Hash commitment) {
        return medium.files.keySet().stream()
                .filter(name -> name.startsWith(DataFile.PREFIX + commitment))
                .map(DataFile::named)
                .toList();
    }

    /** Whether the volume has an intact file of an attachment, and its key. */
    public boolean stores(Hash commitment) {
        return filesOf(commitment).stream()
                .anyMatch(file -> withLiveKey.contains(file) && !corrupted.contains(file.name()));
    }

    /** Whether an attachment's file, or a key that decrypts a copy of it, was present at or after the given scheduler step. */
    public boolean hadTraceSince(Hash commitment, long step) {
        recordContents();
        return lastSeen.getOrDefault(commitment, Long.MIN_VALUE) >= step;
    }

    private void recordContents() {
        withLiveKey.forEach(file -> lastSeen.put(file.commitment(), scheduler.steps()));
        medium.files.keySet().stream()
                .filter(name -> name.startsWith(DataFile.PREFIX))
                .forEach(name -> lastSeen.put(DataFile.named(name).commitment(), scheduler.steps()));
    }

    /** Reads the keys like a forensic investigator with access to the volume and the vault. */
    private void pruneDestroyedKeys() throws IOException {
        KeyRing ring = new KeyRing(medium, medium, medium.open());
        for (DataFile file : List.copyOf(withLiveKey)) {
            if (file.slot() >= ring.size()
                    || !Sha256.hash(ring.key(file.slot())).toHex().startsWith(file.keyMark())) {
                withLiveKey.remove(file);
            }
        }
    }

    /** Mounts the volume, free of faults, for a new incarnation of the node. */
    Mount mount(SimRuntime incarnation) {
        heal();
        return new Mount(incarnation);
    }

    /** The volume and vault as seen by one incarnation of the node. */
    final class Mount implements AttachmentStore, KeyVault {

        private final SimRuntime incarnation;

        private Mount(SimRuntime incarnation) {
            this.incarnation = incarnation;
        }

        private void requireReachable() throws IOException {
            if (!incarnation.isAlive() || !mounted) {
                throw new IOException("the simulated volume is gone");
            }
        }

        private void change(Change change) throws IOException {
            requireReachable();
            if (failing) {
                throw new IOException("the simulated volume fails");
            }
            incarnation.spend(random.nextLong(WRITE_NANOS));
            recordContents();
            boolean crashes = writesUntilCrash-- == 0;
            if (!crashes || random.nextBoolean()) {
                change.apply();
            }
            if (crashes) {
                crash.run();
                throw new IOException("the simulated machine went down during a write");
            }
        }

        /** Sorted, since the random parts of names must not affect ordering. */
        @Override
        public Map<String, Long> open() {
            return new TreeMap<>(medium.open());
        }

        @Override
        public long freeBytes() throws IOException {
            requireReachable();
            return medium.freeBytes();
        }

        @Override
        public void put(FileContent content) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            String name = content.writeTo(bytes);
            change(() -> {
                medium.files.put(name, bytes.toByteArray());
                if (name.startsWith(DataFile.PREFIX)) {
                    withLiveKey.add(DataFile.named(name));
                }
            });
        }

        @Override
        public void write(String name, long position, byte[] bytes) throws IOException {
            change(() -> medium.write(name, position, bytes));
        }

        @Override
        public byte[] read(String name, long position, int length) throws IOException {
            requireReachable();
            return medium.read(name, position, length);
        }

        @Override
        public void delete(Collection<String> names) throws IOException {
            for (String name : new TreeSet<>(names)) {
                change(() -> medium.delete(List.of(name)));
            }
        }

        @Override
        public Optional<byte[]> root() throws IOException {
            requireReachable();
            return medium.root();
        }

        @Override
        public void replace(byte[] root) throws IOException {
            change(() -> {
                medium.replace(root);
                pruneDestroyedKeys();
            });
        }
    }
}
