package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.server.BallotExtension;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The one node of a ledger with polls, at which commands are typed. Delft is its trustee; any one of three governors decides. */
final class PollingTown implements AutoCloseable {
    static final Map<String, PrivateKey> OTHERS = Map.of("gouda", key(1), "leiden", key(2));
    static final String TRUSTEES = "\"delft\", \"gouda\", \"leiden\"";

    final NodeSettings settings;
    final Ledger ledger;
    private final Path directory;

    PollingTown(Path directory) {
        this(directory, builder -> {});
    }

    PollingTown(Path directory, Consumer<LedgerBuilder> additions) {
        this.directory = directory;
        settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.resolve("delft").toString(),
                        Setting.LISTEN, "127.0.0.1:0",
                        BallotExtension.TRUSTEE, "true"));
        Validator validator = settings.createKeys().validator("delft");
        List<Governor> governors =
                new ArrayList<>(List.of(governor("delft", settings.account().publicKey())));
        OTHERS.forEach((name, key) -> governors.add(governor(name, key.publicKey())));
        governors.sort(Comparator.comparing(Governor::account));
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                settings.genesisBuilderWithApplication("towns", List.of())
                        .validator(validator)
                        .governance(new Governance(governors, 1, 3))
                        .build());
        LedgerBuilder builder = settings.addServices(settings.builder(List.of()), Optional.empty());
        additions.accept(builder);
        ledger = builder.open();
        ledger.ready().join();
    }

    private static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, PrivateKey.SEED_SIZE));
    }

    private static Governor governor(String name, PublicKey key) {
        return new Governor(name, AccountCodec.idOf(key), key);
    }

    /** Writes the files {@code terms.json}, {@code codes} and {@code list} of a new poll with 25 voters, and returns its id. */
    String draft(String trustees, String options) throws IOException {
        Instant now = Instant.ofEpochSecond(ledger.now().getEpochSecond());
        Files.writeString(
                directory.resolve("terms.json"), """
                {"organiser": "delft", "name": "Bridge", "questions": [{"text": "A bridge?", "options": [%s]}],
                 "opens": "%s", "closes": "%s", "trustees": [%s], "threshold": 2}
                """.formatted(options, now, now.plus(Duration.ofDays(7)), trustees));
        Files.deleteIfExists(directory.resolve("codes"));
        Files.deleteIfExists(directory.resolve("list"));
        type("poll codes 25 codes list", Exit.OK);
        return Files.readAllLines(directory.resolve("list")).get(0);
    }

    /** Returns the id of a new referendum. */
    String propose(String trustees) throws IOException {
        String poll = draft(trustees, "\"Yes\", \"No\"");
        type("propose poll terms.json list", Exit.OK);
        return poll;
    }

    Hash termsOf(String poll) {
        return ledger.query(new HeadOf(poll)).join().orElseThrow().terms();
    }

    void othersConsent(String poll) {
        OTHERS.forEach((name, key) -> ledger.account(key)
                .callForOutcome(new Consent(poll, termsOf(poll), name, AccountCodec.idOf(key.publicKey())))
                .join()
                .resultOrThrow());
    }

    /** Returns what the command prints. */
    String type(String commandLine, Exit expected) {
        StringWriter output = new StringWriter();
        Optional<RunningNode> at = commandLine.startsWith("poll codes")
                ? Optional.empty()
                : Optional.of(new RunningNode(ledger, settings));
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, at)
                .execute(commandLine.split(" "));
        assertThat(Exit.values()[code]).as("%s: %s", commandLine, output).isEqualTo(expected);
        return output.toString();
    }

    @Override
    public void close() {
        ledger.close();
        settings.close();
    }
}
