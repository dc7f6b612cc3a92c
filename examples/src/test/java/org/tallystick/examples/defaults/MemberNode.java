package org.tallystick.examples.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tallystick.Tallystick;
import org.tallystick.TallystickBuilder;
import org.tallystick.cli.TallystickCli;
import org.tallystick.client.RemoteLedger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;

/** An organisation's running node, which a test reaches through Java, the CLI and the gateway. */
record MemberNode(Path directory, Tallystick ledger) implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int REJECTED = 11;

    /** Returns the builder of a node that is named after its directory, and has no option but its addresses. */
    static TallystickBuilder builder(Path directory) {
        return Tallystick.builder(directory)
                .name(directory.getFileName().toString())
                .listen(ANY_PORT)
                .gateway(ANY_PORT);
    }

    static MemberNode open(Path directory) {
        return open(directory, UnaryOperator.identity());
    }

    static MemberNode open(Path directory, UnaryOperator<TallystickBuilder> customizer) {
        return new MemberNode(directory, customizer.apply(builder(directory)).open());
    }

    /** Creates a node's directory with the CLI, and returns its card. */
    static Path init(Path directory) {
        run(0, directory, "init", directory.getFileName());
        return directory.resolve("card.json");
    }

    static PrivateKey newKey() {
        return PrivateKey.generate(new SecureRandom());
    }

    static AccountId idOf(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    /** Runs the CLI, checks its exit code, and returns its output. A string is split at its spaces; a path is not. */
    static String run(int exitCode, Path directory, Object... words) {
        String[] arguments = Stream.concat(Stream.of("-d", directory), Stream.of(words))
                .flatMap(word -> word instanceof String text ? Stream.of(text.split(" ")) : Stream.of(word.toString()))
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        assertThat(TallystickCli.run(output, output, arguments))
                .as("tallystick %s%n%s", String.join(" ", arguments), output)
                .isEqualTo(exitCode);
        return output.toString().strip();
    }

    /** Returns the output of a command that must succeed. */
    String cli(Object... words) {
        return run(0, directory, words);
    }

    /** Returns the output of a command that the ledger must reject. */
    String cliRejected(Object... words) {
        return run(REJECTED, directory, words);
    }

    /** Returns a client of this node's gateway that is signed in with a key. */
    JsonClient http(Signer key) {
        return new JsonClient(ledger, key);
    }

    /** Connects the remote Java client to this node's gateway. The caller closes it. */
    RemoteLedger remote(Signer key) {
        return RemoteLedger.builder(ledger.chainId())
                .gateways(ledger.gatewayUri().orElseThrow().toString())
                .signIn(key)
                .connect();
    }

    /** Returns a new key that this node's organisation has admitted, with read access. */
    PrivateKey admitNewKey() {
        PrivateKey key = newKey();
        cli("admit --read", idOf(key));
        return key;
    }

    /** Returns the id of the node's own account. */
    AccountId account() {
        return ledger.account().id();
    }

    void awaitEpoch(long epoch) {
        await().atMost(PATIENCE)
                .until(() -> ledger.config().epoch() == epoch && ledger.health().isRunning());
    }

    @Override
    public void close() {
        ledger.close();
    }
}
