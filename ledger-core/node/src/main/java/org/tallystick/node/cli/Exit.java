package org.tallystick.node.cli;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.KeyFileException;
import org.tallystick.internal.lifecycle.HostEnvironment;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.signers.DeviceException;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.TransportException;

/** The exit codes, in order from 0. Code 1 says nothing about the ledger, as Java itself ends with it when it fails. */
enum Exit {
    OK("done"),
    FAILED("Java, the program or its node failed; a restart may help"),
    USAGE("a wrong command, setting or file"),
    KEYS("a key file cannot be opened, as with a wrong passphrase"),
    OTHER_LEDGER("a genesis, store or backup of another ledger"),
    IN_USE("the store or a port is in use"),
    CONTRACTS("a jar or a contract's code cannot be used, or differs"),
    DAMAGED("a store or backup is damaged, or the disk fails"),
    NOT_READY("the node does not run, a key's device or another host is away, or calls cannot become final"),
    ATTENTION("the ledger works, but something needs attention"),
    UNKNOWN("the outcome is not known; look before you repeat it"),
    REJECTED("the ledger rejected or reverted it"),
    OUTPUT_LOST("done, but the output could not be written");

    private static final Set<String> FAULTS_OF_DISK =
            Set.of("No space left on device", "Disk quota exceeded", "Input/output error");

    final String meaning;

    Exit(String meaning) {
        this.meaning = meaning;
    }

    /** Ends a command with one sentence. */
    static final class CommandFailure extends RuntimeException {
        final Exit exit;

        private CommandFailure(Exit exit, String sentence) {
            super(sentence);
            this.exit = exit;
        }
    }

    /** A failure of one line, whatever file names or texts of others the sentence repeats. */
    CommandFailure because(String sentence) {
        return because(sentence, List.of());
    }

    /** The same, followed by an indented line for each item. */
    CommandFailure because(String sentence, List<String> items) {
        return new CommandFailure(
                this,
                Stream.concat(Stream.of(sentence), items.stream())
                        .map(SafeText::line)
                        .collect(Collectors.joining("\n  ")));
    }

    /** The exit code and the sentence for whatever a command has thrown. */
    static CommandFailure of(Throwable fault) {
        if (fault instanceof CommandFailure failure) {
            return failure;
        } else if (fault instanceof CompletionException || fault instanceof ExecutionException) {
            return of(fault.getCause());
        } else if (fault instanceof FileSystemException file) {
            return codeFor(file).because(file.getFile() + " " + problemOf(file));
        } else if (fault instanceof NoClassDefFoundError) {
            return FAILED.because(HostEnvironment.explain(fault).orElseThrow());
        } else if (codeFor(fault) == FAILED) {
            return FAILED.because(SafeText.line(fault.toString()));
        }
        return codeFor(fault).because(SafeText.line(Objects.requireNonNullElse(fault.getMessage(), fault.toString())));
    }

    private static String problemOf(FileSystemException fault) {
        if (fault instanceof NoSuchFileException) {
            return "does not exist";
        } else if (fault instanceof FileAlreadyExistsException) {
            return "exists already";
        } else if (fault instanceof AccessDeniedException) {
            return "cannot be used: permission denied";
        }
        return fault.getReason() == null ? "cannot be used" : "cannot be used: " + fault.getReason();
    }

    private static Exit codeFor(Throwable fault) {
        if (fault instanceof StorageException storage) {
            return switch (storage.kind()) {
                case LOCKED -> IN_USE;
                case WRONG_CHAIN -> OTHER_LEDGER;
                default -> DAMAGED;
            };
        } else if (fault instanceof SubmitException submit) {
            return submit.result() instanceof SubmitResult.Indeterminate ? UNKNOWN : REJECTED;
        } else if (fault instanceof LedgerClosedException || fault instanceof LedgerBusyException) {
            return NOT_READY;
        } else if (fault instanceof RevertedException) {
            return REJECTED;
        } else if (fault instanceof KeyFileException) {
            return isFailingDisk(fault.getCause()) ? DAMAGED : KEYS;
        } else if (fault instanceof DeviceException) { // not KEYS, after which a service manager gives up
            return NOT_READY;
        } else if (fault instanceof TransportException) {
            return IN_USE;
        } else if (isOfLostConnection(fault)) {
            return NOT_READY;
        } else if (isFailingDisk(fault) || isFailingDisk(fault.getCause())) {
            return DAMAGED;
        }
        boolean isCausedByInput = fault instanceof LedgerException
                || fault instanceof MalformedException
                || fault instanceof IOException
                || fault instanceof IllegalArgumentException;
        return isCausedByInput ? USAGE : FAILED;
    }

    /**
     * The JDK reports a failed read or write by a plain {@link IOException}. If a file cannot be made or opened, only the system's
     * words tell the disk from a wrong name; the launcher's locale keeps them English.
     */
    private static boolean isFailingDisk(Throwable fault) {
        if (fault instanceof FileSystemException file) {
            return file.getReason() != null && FAULTS_OF_DISK.contains(file.getReason());
        }
        return isPlain(fault)
                && (fault.getCause() == null
                        ? !"Is a directory".equals(fault.getMessage())
                        : isFailingDisk(fault.getCause()));
    }

    private static boolean isPlain(Throwable fault) {
        return fault != null && fault.getClass() == IOException.class;
    }

    /** Links between hosts wrap their faults in a plain {@link IOException}. Elsewhere an early end is that of a file. */
    private static boolean isOfLostConnection(Throwable fault) {
        Throwable cause = fault.getCause();
        return cause instanceof SocketException
                || cause instanceof SocketTimeoutException
                || cause instanceof UnknownHostException
                || (cause instanceof EOFException && isPlain(fault))
                || (isPlain(cause) && isOfLostConnection(cause));
    }
}
