package org.tallystick.examples.municipality.books;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.examples.municipality.TownDisk;
import org.tallystick.examples.municipality.books.LinkFault.Kind;
import org.tallystick.model.Bytes;
import tools.jackson.databind.JsonNode;

/**
 * A financial system behind a folder.
 *
 * <p>A parcel is written whole into a hidden folder, then gets a mark, and is then renamed into {@code outgoing}. So a parcel with a
 * mark is either still hidden or was delivered, also if the receiver has taken it away since. The marks stand in the folder itself,
 * and hold for a node that is restored or replaced.
 */
final class FolderFinanceLink implements FinanceLink {
    private static final Logger LOG = LoggerFactory.getLogger(FolderFinanceLink.class);
    private static final String JSON = ".json";
    private static final int MAX_REPORT_BYTES = 16 << 10;
    private static final int MAX_LISTED = 10_000;

    /** A file that is no whole JSON may still be growing, for this long after its last change. */
    private static final Duration WRITING_TIME = Duration.ofMinutes(1);

    /** The moments of a delivery after which the disk differs. */
    enum Moment {
        HALF_WRITTEN,
        WRITTEN,
        MARKED,
        PUBLISHED
    }

    private final Path outgoing;
    private final Path incoming;
    private final Path answered;
    private final Path own;
    private final InstantSource clock;
    private final Consumer<Moment> observer;

    /** The files of the last reading, by id. A name in another encoding than the node's cannot be made again from its id. */
    private final Map<String, Path> lastRead = new ConcurrentHashMap<>();

    /**
     * @param clock the one by which files are dated
     * @param observer lets a test crash at a moment
     */
    FolderFinanceLink(Path folder, InstantSource clock, Consumer<Moment> observer) {
        this.outgoing = folder.resolve("outgoing");
        this.incoming = folder.resolve("incoming");
        this.answered = folder.resolve("answered");
        this.own = folder.resolve(".tallystick");
        this.clock = clock;
        this.observer = observer;
    }

    @Override
    public Optional<String> deliver(Parcel parcel) throws LinkFault {
        requireMounted();
        try (FileChannel lockFile = FileChannel.open(made(own).resolve("lock"), CREATE, WRITE, NOFOLLOW_LINKS);
                FileLock lock = lockFile.tryLock()) {
            if (lock == null) {
                throw new LinkFault(Kind.FOLDER_IN_USE);
            }
            publish(parcel);
            return Optional.empty();
        } catch (OverlappingFileLockException e) {
            throw new LinkFault(Kind.FOLDER_IN_USE);
        } catch (IOException | UncheckedIOException e) {
            throw new LinkFault(Kind.FOLDER_FAILS);
        }
    }

    private void publish(Parcel parcel) throws IOException {
        Path hidden = made(own.resolve("writing")).resolve(parcel.key());
        Path mark = made(own.resolve("delivered")).resolve(parcel.key());
        if (!exists(mark)) {
            write(made(hidden).resolve("entry.json"), LinkJson.writeIndented(parcel.entry()));
            share(hidden.resolve("entry.json"));
            observer.accept(Moment.HALF_WRITTEN);
            for (Map.Entry<String, Bytes> file : parcel.files().entrySet()) {
                write(hidden.resolve(file.getKey()), file.getValue().toArray());
                share(hidden.resolve(file.getKey()));
            }
            share(hidden);
            TownDisk.syncNames(hidden);
            TownDisk.syncNames(hidden.getParent());
            observer.accept(Moment.WRITTEN);
            write(mark, new byte[0]);
            observer.accept(Moment.MARKED);
        }
        if (exists(hidden)) {
            TownDisk.syncNames(mark.getParent());
            Files.move(hidden, outgoing.resolve(parcel.key()), ATOMIC_MOVE);
            observer.accept(Moment.PUBLISHED);
        }
        // This also fails if the folder was unmounted meanwhile, which would look like a parcel that is gone.
        TownDisk.syncNames(hidden.getParent());
        TownDisk.syncNames(outgoing);
    }

    @Override
    public List<FinanceReport> reports() throws LinkFault {
        requireMounted();
        try (Stream<Path> listed = Files.list(incoming)) {
            List<FinanceReport> reports = new ArrayList<>();
            lastRead.clear();
            for (Path file : listed.filter(FolderFinanceLink::isReport)
                    .limit(MAX_LISTED)
                    .sorted()
                    .toList()) {
                if (reports.size() < MAX_REPORTS) {
                    read(file)
                            .filter(report -> lastRead.putIfAbsent(report.id(), file.getFileName()) == null)
                            .ifPresent(reports::add);
                }
            }
            return reports;
        } catch (IOException | UncheckedIOException e) {
            throw new LinkFault(Kind.FOLDER_FAILS);
        }
    }

    /** A link could lead to the node's secrets, and a pipe would block. */
    private static boolean isReport(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(JSON) && !name.startsWith(".") && Files.isRegularFile(file, NOFOLLOW_LINKS);
    }

    private Optional<FinanceReport> read(Path file) throws IOException {
        String name = file.getFileName().toString();
        String id = name.substring(0, name.length() - JSON.length());
        try (InputStream content = Files.newInputStream(file, NOFOLLOW_LINKS)) {
            JsonNode json = LinkJson.read(content.readNBytes(MAX_REPORT_BYTES));
            Duration age = Duration.between(Files.getLastModifiedTime(file).toInstant(), clock.instant());
            boolean mayGrow = json.isMissingNode() && age.abs().compareTo(WRITING_TIME) < 0;
            return mayGrow ? Optional.empty() : Optional.of(FinanceReport.read(id, json));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (AccessDeniedException e) {
            return Optional.of(new FinanceReport.Garbled(id));
        }
    }

    @Override
    public void answer(List<Answer> answers) throws LinkFault {
        requireMounted();
        try {
            Path hidden = made(own).resolve("answer");
            share(made(answered));
            for (Answer answer : answers) {
                write(hidden, LinkJson.write(answer));
                share(hidden);
                Files.move(hidden, made(answered).resolve(fileNameOf(answer)), ATOMIC_MOVE);
            }
            TownDisk.syncNames(made(answered));
            for (Answer answer : answers) {
                Files.deleteIfExists(incoming.resolve(fileNameOf(answer)));
            }
        } catch (IOException e) {
            throw new LinkFault(Kind.FOLDER_FAILS);
        }
    }

    private Path fileNameOf(Answer answer) {
        return lastRead.computeIfAbsent(answer.id(), id -> Path.of(id + JSON));
    }

    /** Opens a file or directory to the group of {@code outgoing} as far as that is open; the program's umask shuts the receiver out. */
    private void share(Path path) {
        try {
            PosixFileAttributes model = Files.readAttributes(outgoing, PosixFileAttributes.class);
            PosixFileAttributeView view =
                    Files.getFileAttributeView(path, PosixFileAttributeView.class, NOFOLLOW_LINKS);
            PosixFileAttributes now = view.readAttributes();
            Set<PosixFilePermission> rights = new HashSet<>(model.permissions());
            rights.retainAll(now.isDirectory() ? Set.of(GROUP_READ, GROUP_WRITE, GROUP_EXECUTE) : Set.of(GROUP_READ));
            if (!rights.isEmpty()) {
                view.setGroup(model.group()); // first, so that no other group gets the rights
                rights.addAll(now.permissions());
                view.setPermissions(rights);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("the rights of {} stay as they are, as on a share whose server sets them", path, e);
        }
    }

    /** The node never makes these two, so it never fills the empty directory under a share that is not mounted. */
    private void requireMounted() throws LinkFault {
        if (!Files.isDirectory(outgoing) || !Files.isDirectory(incoming)) {
            throw new LinkFault(Kind.FOLDER_MISSING);
        }
    }

    /** Unlike {@link Files#exists}, it does not take a disk that fails for a file that is absent. */
    private static boolean exists(Path file) throws IOException {
        try {
            Files.getLastModifiedTime(file, NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private static Path made(Path directory) throws IOException {
        if (!Files.isDirectory(directory, NOFOLLOW_LINKS)) {
            Files.createDirectory(directory);
            TownDisk.syncNames(directory.getParent());
        }
        return directory;
    }

    private static void write(Path file, byte[] content) throws IOException {
        Files.deleteIfExists(file);
        try (FileChannel channel = FileChannel.open(file, CREATE_NEW, WRITE)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
    }
}
