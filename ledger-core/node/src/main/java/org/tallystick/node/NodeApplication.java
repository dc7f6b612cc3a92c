package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.model.Genesis;
import org.tallystick.projection.SqlProjection;

/**
 * An application that the program and the starter run inside their node, when the setting {@code application} names it.
 *
 * <p>It is found by {@link java.util.ServiceLoader}: the class needs a public constructor without parameters, and a line in
 * {@code META-INF/services/org.tallystick.node.NodeApplication}. Each node makes an instance of its own. All methods but
 * {@link #mandate} are called on the thread that starts the node, and of those only {@link #configure} may block.
 */
public interface NodeApplication {
    /** The value of the setting {@code application} that selects this one. */
    String name();

    /** The contracts that a new ledger begins with. The node gets their typed clients, and consents to their code. */
    default List<Contract<?>> contracts() {
        return List.of();
    }

    /** Adds to the genesis of a new ledger what {@link #contracts()} cannot, such as a built-in contract. */
    default void amendGenesis(Genesis.Builder genesis) {}

    /**
     * What the governors must decide before this node's organisation can run the application, such as the roles of its keys.
     * {@code tallystick propose mandate} proposes it. Called on a thread of the running node; may block.
     *
     * @throws SettingException for a value that cannot be used
     */
    default List<Call<?>> mandate(Values values, Ledger ledger) {
        return List.of();
    }

    /** The application's own settings. Any other name that begins with {@code application.} is refused. */
    default List<Option> options() {
        return List.of();
    }

    /**
     * The names of the keys that the application signs with, such as {@code service}. Each adds the setting {@code
     * application.NAME-key}, which names a key file or a key in a device. Its preset is the file {@code NAME.p12}.
     */
    default List<String> signers() {
        return List.of();
    }

    /**
     * Adds the application's services, pages and listeners to a node that is not open yet. Called once. Services that it adds
     * start after the projection and before the gateway.
     *
     * @throws SettingException for a value that cannot be used
     */
    void configure(Setup setup);

    /**
     * A setting of an application.
     *
     * @param key the name after {@code application.}: lower-case words and numbers, with dots or dashes between them
     * @param preset the value when none is given; empty means not set
     * @param meaning what it is for, without a full stop
     */
    record Option(String key, String preset, String meaning) {
        private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9]*([.-][a-z0-9]+)*");

        /** Checks the form of the key. */
        public Option {
            Objects.requireNonNull(preset, "preset");
            Objects.requireNonNull(meaning, "meaning");
            if (!KEY.matcher(key).matches()) {
                throw new IllegalArgumentException(
                        "a setting's name is lower-case words with dots or dashes between them, not " + key);
            }
        }
    }

    /** The settings and keys of an application. A name that it has not declared is an {@link IllegalArgumentException}. */
    interface Values {
        /** The given value of an option, or else its preset, without surrounding white space. Empty means not set. */
        String text(String key);

        /** Parses an option; turns the parser's {@link IllegalArgumentException} into a {@link SettingException}. */
        <T> T read(String key, Function<String, T> parser);

        /** The file that an option names. A relative name starts in the node's directory. */
        Path path(String key);

        /**
         * The text of the file that an option names, as it is now, without surrounding white space. For a password or a token.
         *
         * @throws SettingException unless it is a regular file of at most 64 KiB that is not open to every user
         */
        default String secret(String key) {
            try {
                return OwnerOnlyFile.readSecretText(path(key)).strip();
            } catch (IOException e) {
                throw wrong(key, "its file " + e.getMessage());
            }
        }

        /** Makes, and does not throw, the exception for a value that cannot be used. Its message names the setting. */
        SettingException wrong(String key, String why);

        /**
         * One of the {@link NodeApplication#signers()}, or the key that a declared option {@code NAME-key} names. A missing key file
         * is made only in development, or before the node's first start; a key in a device must exist. The signer works until the
         * node's settings are closed. May block.
         */
        Signer signer(String name);
    }

    /**
     * The parts of a node before it starts.
     *
     * @param settings of the node, with its directory, its genesis and its organisation's account
     * @param values of the application
     * @param builder has the contracts and the projection already, and gets the gateway afterwards
     * @param gateway empty unless {@code gateway.listen} is set
     * @param projection empty if {@code projection} is false
     */
    record Setup(
            NodeSettings settings,
            Values values,
            LedgerBuilder builder,
            Optional<HttpGateway> gateway,
            Optional<SqlProjection> projection) {}
}
