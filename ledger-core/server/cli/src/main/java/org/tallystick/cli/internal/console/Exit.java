package org.tallystick.cli.internal.console;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.KeyFileException;
import org.tallystick.internal.node.lifecycle.HostEnvironment;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.node.internal.LossRemedy;
import org.tallystick.signers.DeviceException;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.TransportException;

/** The exit codes, in order from 0. Code 1 implies nothing about the ledger, because the JVM also uses it for its own failures. */
public enum Exit {
    OK("done"),
    FAILED("the JVM, the CLI or the node failed; a restart may help"),
    USAGE("invalid command, setting or file"),
    KEYS("a key file cannot be opened, e.g. because of a wrong passphrase"),
    OTHER_LEDGER("the genesis, store or backup belongs to another ledger"),
    IN_USE("the store or a port is in use"),
    CONTRACTS("a jar or a contract's code cannot be used, or differs"),
    DAMAGED("a store or backup is corrupt, or a disk error occurred"),
    NOT_READY("the node, an HSM, Vault or another host is unavailable, or calls cannot become final"),
    ATTENTION("the ledger works, but something needs attention"),
    UNKNOWN("the outcome is unknown; check before you retry"),
    REJECTED("the transaction or request was rejected or reverted"),
    OUTPUT_LOST("done, but the output could not be written");

    private static final Set<String> DISK_ERROR_MESSAGES =
            Set.of("No space left on device", "Disk quota exceeded", "Input/output error");

    public final String meaning;

    Exit(String meaning) {
        this.meaning = meaning;
    }

    /** Aborts a command with an exit code and a message. */
    public static final class CommandFailure extends RuntimeException {
        public final Exit exit;

        /** Further members of the JSON output. */
        public final transient Map<String, Object> members;

        private CommandFailure(Exit exit, String message, Map<String, Object> members) {
            super(message);
            this.exit = exit;
            this.members = members;
        }

        /** Returns a copy with an additional JSON member. */
        public CommandFailure with(String name, Object value) {
            Map<String, Object> all = new LinkedHashMap<>(members);
            all.put(name, value);
            return new CommandFailure(exit, getMessage(), all);
        }

        /** Returns a copy with another sentence at the end of its message. */
        public CommandFailure followedBy(String sentence) {
            return new CommandFailure(
                    exit, getMessage() + (getMessage().endsWith(".") ? " " : ". ") + sentence, members);
        }
    }

    /** Creates a failure with a single-line message, even if it contains untrusted text. */
    public CommandFailure because(String message) {
        return because(message, List.of());
    }

    /** Creates a failure whose message is followed by one indented line per item. */
    public CommandFailure because(String message, List<String> items) {
        return new CommandFailure(
                this,
                Stream.concat(Stream.of(message), items.stream())
                        .map(SafeText::line)
                        .collect(Collectors.joining("\n  ")),
                Map.of());
    }

    /** Creates the failure for a revert: its code, and the contract's message or the label of its reason. */
    public static CommandFailure reverted(Optional<Outcome.Reverted> outcome, String code, String text) {
        String place = outcome.map(Outcome.Reverted::location).orElse("");
        OptionalInt call = outcome.map(Outcome.Reverted::call).orElse(OptionalInt.empty());
        List<String> path = outcome.map(Outcome.Reverted::path).orElse(List.of()).stream()
                .map(ContractId::name)
                .toList();
        boolean namesCode = text.equals(code)
                || text.startsWith(code + " {")
                || text.startsWith(code + "[")
                || text.startsWith("the contract reverted with " + code);
        CommandFailure failure = REJECTED.because(place + (namesCode ? "" : code + ": ") + text)
                .with("reason", code)
                .with("message", text);
        failure = path.isEmpty() ? failure : failure.with("revertPath", path);
        return call.isPresent() ? failure.with("revertedPart", call.getAsInt()) : failure;
    }

    /** Maps an exception thrown by a command to an exit code and message. */
    public static CommandFailure of(Throwable error) {
        if (error instanceof CommandFailure failure) {
            return failure;
        } else if (error instanceof CompletionException || error instanceof ExecutionException) {
            return of(error.getCause());
        } else if (error instanceof RevertedException reverted) {
            Optional<Outcome.Reverted> outcome = reverted.receipt()
                    .map(Receipt::outcome)
                    .filter(Outcome.Reverted.class::isInstance)
                    .map(Outcome.Reverted.class::cast);
            return reverted(outcome, reverted.code(), reverted.text(Locale.ENGLISH));
        } else if (error instanceof QueryFailedException) {
            return reverted(Optional.empty(), QueryFailedException.CODE, error.getMessage());
        } else if (error instanceof HistoryUnavailableException unavailable) {
            return UNKNOWN.because(error.getMessage())
                    .with("reason", unavailable.isNotFinalYet() ? "NOT_FINAL_YET" : "PRUNED");
        } else if (error instanceof FileSystemException file) {
            return codeFor(file).because(file.getFile() + " " + problemOf(file));
        } else if (codeFor(error) == FAILED) {
            return FAILED.because(HostEnvironment.explain(error).orElseGet(error::toString));
        }
        String message = Objects.requireNonNullElse(error.getMessage(), error.toString());
        return codeFor(error).because(SafeText.line(LossRemedy.SETTING.reword(message)));
    }

    private static String problemOf(FileSystemException error) {
        if (error instanceof NoSuchFileException) {
            return "does not exist";
        } else if (error instanceof FileAlreadyExistsException) {
            return "exists already";
        } else if (error instanceof AccessDeniedException) {
            return "cannot be used: permission denied";
        }
        return error.getReason() == null ? "cannot be used" : "cannot be used: " + error.getReason();
    }

    private static Exit codeFor(Throwable error) {
        if (error instanceof StorageException storage) {
            return switch (storage.kind()) {
                case LOCKED -> IN_USE;
                case WRONG_CHAIN -> OTHER_LEDGER;
                default -> DAMAGED;
            };
        } else if (error instanceof SubmitException submit) {
            return submit.result() instanceof SubmitResult.Indeterminate ? UNKNOWN : REJECTED;
        } else if (error instanceof LedgerClosedException || error instanceof LedgerBusyException) {
            return NOT_READY;
        } else if (error instanceof KeyFileException) {
            return isFailingDisk(error.getCause()) ? DAMAGED : KEYS;
        } else if (error instanceof DeviceException) { // not KEYS, which stops a service manager from retrying
            return NOT_READY;
        } else if (error instanceof TransportException) {
            return IN_USE;
        } else if (isConnectionLoss(error)) {
            return NOT_READY;
        } else if (isFailingDisk(error) || isFailingDisk(error.getCause())) {
            return DAMAGED;
        }
        boolean isCausedByInput = error instanceof LedgerException
                || error instanceof MalformedException
                || error instanceof IOException
                || error instanceof IllegalArgumentException;
        return isCausedByInput ? USAGE : FAILED;
    }

    /**
     * The JDK reports a failed read or write as a plain {@link IOException}. When a file cannot be created or opened, only the
     * system's message distinguishes a disk error from a bad path. The launcher's locale keeps that message in English.
     */
    private static boolean isFailingDisk(Throwable error) {
        if (error instanceof FileSystemException file) {
            return file.getReason() != null && DISK_ERROR_MESSAGES.contains(file.getReason());
        }
        return isPlain(error)
                && (error.getCause() == null
                        ? !"Is a directory".equals(error.getMessage())
                        : isFailingDisk(error.getCause()));
    }

    private static boolean isPlain(Throwable error) {
        return error != null && error.getClass() == IOException.class;
    }

    /** Host-to-host links wrap their errors in a plain {@link IOException}. Elsewhere, an unexpected EOF comes from a file. */
    private static boolean isConnectionLoss(Throwable error) {
        Throwable cause = error.getCause();
        return cause instanceof SocketException
                || cause instanceof SocketTimeoutException
                || cause instanceof UnknownHostException
                || (cause instanceof EOFException && isPlain(error))
                || (isPlain(cause) && isConnectionLoss(cause));
    }
}
