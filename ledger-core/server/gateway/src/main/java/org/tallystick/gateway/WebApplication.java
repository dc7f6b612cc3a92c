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
import org.tallystick.support.Experimental;

/**
 * A host application's web pages and operations, served under {@code /app/} with the gateway's authentication, limits and
 * content security policy. Pages can import {@code ../tallystick.js} and {@code ../parts.js}, and use {@code ../page.css}.
 * Relative links keep working under a path prefix.
 */
@Experimental
public interface WebApplication {
    /**
     * Returns the public files by name, each ending in html, css, js, svg or csv; {@code /app/} serves {@code index.html}.
     * Called once.
     */
    Map<String, URL> files();

    /**
     * Handles {@code POST /app/OPERATION} and returns JSON, within the gateway's timeout. Called concurrently; must not block.
     *
     * <p>The future may fail with {@link OperationRejectedException} or {@link RevertedException} (status 422),
     * {@link IllegalArgumentException} (400), or {@link LedgerBusyException} (503).
     *
     * @param caller has signed in and may use the scope {@code client}; the application decides what else it may do
     * @param json the unchecked body, at most 4 MiB
     */
    CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json);

    /**
     * The caller of an operation. Keys are free to generate, so rate-limit unknown callers by {@code origin}, as the gateway
     * does.
     *
     * @param account the authenticated account
     * @param origin the caller's groups from widest to narrowest, then its own name; at least one element. These are networks
     *     and an address, or an organisation and an account. An address is personal data: do not store or log it
     */
    record SignedInCaller(AccountId account, List<String> origin) {
        /** Copies the names, and rejects an empty list. */
        public SignedInCaller {
            origin = List.copyOf(origin);
            if (origin.isEmpty()) {
                throw new IllegalArgumentException("an origin has at least one name");
            }
        }
    }

    /**
     * Handles {@code GET /app/public/PATH}, which is open to any client and origin without authentication. Called concurrently;
     * must not block. An empty result is status 404, and the future may fail with {@link LedgerBusyException} (503).
     *
     * @param path unchecked, such as {@code status/3}
     */
    default CompletableFuture<Optional<Document>> document(String path) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * A dynamic public document, as opposed to the static {@link #files()}. It is never cached.
     *
     * @param mediaType such as {@code application/json}
     */
    record Document(String mediaType, Bytes content) {}

    /**
     * Thrown when the application rejects an operation. The message is a constant, which the client receives as
     * {@code reason}.
     *
     * <p>Retry: depends on the reason.
     *
     * <p>Remedy: Show the text for that reason.
     */
    final class OperationRejectedException extends RuntimeException {
        private final transient Map<String, Object> values;

        /** Creates a rejection with a reason such as {@code WrongPin}. */
        public OperationRejectedException(String reason) {
            this(reason, Map.of());
        }

        /**
         * Creates a rejection with plain JSON values: maps, lists, strings, integers and booleans. They are not part of the
         * message.
         */
        public OperationRejectedException(String reason, Map<String, Object> values) {
            super(reason);
            this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }

        /** Returns the details that the client receives as {@code values}. */
        public Map<String, Object> values() {
            return values == null ? Map.of() : values;
        }
    }
}
