package org.tallystick.gateway;

import java.net.URL;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * A host's own pages and operations, which a gateway serves under {@code /app/} with its sign-in, limits and content policy.
 * The pages can import {@code ../tallystick.js} and {@code ../parts.js}, and use {@code ../page.css}. Relative links
 * keep working under a path prefix.
 */
public interface WebApplication {
    /** The public files by name, each ending in html, css, js, svg or csv; {@code /app/} shows {@code index.html}. Asked once. */
    Map<String, URL> files();

    /**
     * Answers {@code POST /app/OPERATION} with JSON, within the gateway's timeout. Called on several threads; must not block.
     *
     * <p>The future may fail with {@link OperationRejectedException} or {@link RevertedException} (status 422),
     * {@link IllegalArgumentException} (400), or {@link LedgerBusyException} (503).
     *
     * @param caller has signed in and may use the scope {@code client}; the application decides what else it may do
     * @param json the unchecked body, at most 4 MiB
     */
    CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json);

    /**
     * Who calls an operation. Anyone can make more keys, so divide what strangers share by {@code origin}, as the gateway does.
     *
     * @param account has signed in
     * @param origin the names of its groups from the widest on, and last its own; at least one. They stand for networks and an
     *     address, or for an organisation and an account. An address is personal data: do not keep it, and do not log it
     */
    record SignedInCaller(AccountId account, List<String> origin) {
        /** Copies the names, and rejects a list without any. */
        public SignedInCaller {
            origin = List.copyOf(origin);
            if (origin.isEmpty()) {
                throw new IllegalArgumentException("an origin has at least one name");
            }
        }
    }

    /**
     * Answers {@code GET /app/public/PATH}, which every client and every site may ask without signing in. Called on several threads;
     * must not block. An empty answer is status 404, and the future may fail with {@link LedgerBusyException} (503).
     *
     * @param path unchecked, such as {@code status/3}
     */
    default CompletableFuture<Optional<Document>> document(String path) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * A public document that changes, so that it cannot be one of the {@link #files()}. No cache keeps it.
     *
     * @param mediaType such as {@code application/json}
     */
    record Document(String mediaType, Bytes content) {}

    /** The application refuses an operation. The message is a constant, which the client gets as {@code reason}. */
    final class OperationRejectedException extends RuntimeException {
        private final transient Map<String, Object> values;

        /** With a reason such as {@code WrongPin}. */
        public OperationRejectedException(String reason) {
            this(reason, Map.of());
        }

        /** Also with values of plain JSON: maps, lists, texts, whole numbers and booleans. They are no part of the message. */
        public OperationRejectedException(String reason, Map<String, Object> values) {
            super(reason);
            this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }

        /** What the client gets as {@code values}. */
        public Map<String, Object> values() {
            return values == null ? Map.of() : values;
        }
    }
}
