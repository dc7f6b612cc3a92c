package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.common.crypto.TrustAnchors;
import org.tallystick.model.Genesis;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.Experimental;
import org.tallystick.support.OwnerOnlyFile;

/**
 * Service provider interface for an application that runs inside the standalone node or the Spring Boot starter. The
 * {@code application} setting selects it.
 *
 * <p>It is found by {@link java.util.ServiceLoader}: the class needs a public constructor without parameters, and a line in
 * {@code META-INF/services/org.tallystick.node.NodeApplication}. Each node creates its own instance. All methods but
 * {@link #mandate} and {@link #keySets} are called on the thread that starts the node, and of those only {@link #configure} may block.
 */
public interface NodeApplication {
    /** Returns the value of the {@code application} setting that selects this application. */
    String name();

    /** Returns the smart contracts to include in a new genesis. The node registers their typed clients and consents to their code. */
    default List<Contract<?>> contracts() {
        return List.of();
    }

    /** Customises a new ledger's genesis beyond what {@link #contracts()} allows, for example to add a built-in contract. */
    default void amendGenesis(Genesis.Builder genesis) {}

    /**
     * Returns the calls that governance must approve before this organisation can run the application, such as role grants for
     * its keys. {@code tallystick propose mandate} proposes them. Called on a thread of the running node; may block.
     *
     * @throws SettingException for a value that cannot be used
     */
    default List<Call<?>> mandate(Values values, Ledger ledger) {
        return List.of();
    }

    /** Returns the application's settings. Any other setting with the prefix {@code application.} is rejected. */
    default List<Option> options() {
        return List.of();
    }

    /**
     * Returns the names of the application's signing keys, such as {@code service}. Each adds the setting
     * {@code application.NAME-key}, which specifies a key file or a key in an HSM or Vault, and defaults to {@code NAME.p12}.
     */
    default List<String> signers() {
        return List.of();
    }

    /**
     * Returns the public keys that third parties must know, such as an identity provider, as JSON Web Key Sets (RFC 7517) by
     * name. A set is a JSON object of maps, lists and strings. {@code tallystick keys --jwks NAME} prints one.
     * Called without a running node, possibly before its first start and
     * with incomplete settings; may block.
     *
     * @throws SettingException for a key that cannot be read
     */
    default Map<String, Map<String, Object>> keySets(Values values) {
        return Map.of();
    }

    /**
     * Registers the application's services, web pages and listeners before the node opens. Called once. These services start
     * after the projection and before the gateway.
     *
     * @throws SettingException if a value is invalid
     */
    void configure(Setup setup);

    /**
     * An application setting.
     *
     * @param key the name after {@code application.}: lower-case words and numbers, separated by dots or dashes
     * @param preset the default value; empty means not set
     * @param meaning the description, without a full stop
     */
    record Option(String key, String preset, String meaning) {
        private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9]*([.-][a-z0-9]+)*");

        /** Validates the key's format. */
        public Option {
            Objects.requireNonNull(preset, "preset");
            Objects.requireNonNull(meaning, "meaning");
            if (!KEY.matcher(key).matches()) {
                throw new IllegalArgumentException(
                        "a setting's name is lower-case words with dots or dashes between them, not " + key);
            }
        }
    }

    /** The settings and keys of an application. Methods throw {@link IllegalArgumentException} for an undeclared name. */
    interface Values {
        /** Returns the configured or default value of an option, trimmed. Empty means not set. */
        String text(String key);

        /** Parses an option; turns the parser's {@link IllegalArgumentException} into a {@link SettingException}. */
        <T> T read(String key, Function<String, T> parser);

        /** Returns an option as a path, resolved against the node's directory. */
        Path path(String key);

        /**
         * Reads a password or token from the file that an option specifies. The content is trimmed and not cached.
         *
         * @throws SettingException unless it is a regular file of at most 64 KiB that is not world-accessible
         */
        default String secret(String key) {
            try {
                return OwnerOnlyFile.readSecretText(path(key)).strip();
            } catch (IOException e) {
                throw wrong(key, "its file " + e.getMessage());
            }
        }

        /**
         * Returns a TLS client context that trusts only the certificates in the PEM file that an option specifies; empty if the
         * option is not set.
         *
         * @throws SettingException if no certificate can be read from the file
         */
        default Optional<SSLContext> trust(String key) {
            return text(key).isEmpty() ? Optional.empty() : Optional.of(mutualTls(key, new KeyManager[0]));
        }

        /**
         * Returns a TLS client context that presents a client certificate. It trusts what {@link #trust} does or, if the option
         * is not set, the JDK's authorities.
         *
         * @throws SettingException if no certificate can be read from the option's file
         */
        default SSLContext mutualTls(String key, KeyManager[] clientKeys) {
            try {
                return TrustAnchors.clientContext(
                        text(key).isEmpty() ? Optional.empty() : Optional.of(path(key)), clientKeys);
            } catch (IOException | GeneralSecurityException e) {
                throw wrong(key, "no certificate can be read from it; give a PEM file (" + e + ")");
            }
        }

        /** Creates, without throwing, the exception for an invalid value. Its message identifies the setting. */
        SettingException wrong(String key, String why);

        /**
         * Returns one of the {@link NodeApplication#signers()}, or the key specified by a declared {@code NAME-key} option. A
         * missing key file is created only in development mode or before the node's first start; an HSM or Vault key must
         * exist. The signer is valid until the node's settings are closed. May block.
         */
        Signer signer(String name);
    }

    /** A node's components before startup. */
    final class Setup {
        private final NodeSettings settings;
        private final Values values;
        private final LedgerBuilder builder;
        private final Optional<HttpGateway> gateway;
        private final Optional<SqlProjection> projection;

        /** Called by the node, and by tests of an application. */
        @Experimental
        public Setup(
                NodeSettings settings,
                Values values,
                LedgerBuilder builder,
                Optional<HttpGateway> gateway,
                Optional<SqlProjection> projection) {
            this.settings = settings;
            this.values = values;
            this.builder = builder;
            this.gateway = gateway;
            this.projection = projection;
        }

        /** The node's settings, including its directory, genesis and organisation account. */
        public NodeSettings settings() {
            return settings;
        }

        /** The application's settings. */
        public Values values() {
            return values;
        }

        /** Already has the contracts and the projection; the gateway is added afterwards. */
        public LedgerBuilder builder() {
            return builder;
        }

        /** Empty unless {@code gateway.listen} is set. */
        public Optional<HttpGateway> gateway() {
            return gateway;
        }

        /** Empty if {@code projection} is false. */
        public Optional<SqlProjection> projection() {
            return projection;
        }
    }
}
