package org.tallystick.cli.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.GenesisFile;
import org.tallystick.cli.Terminal;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.MemberCard;
import picocli.CommandLine;

/** The author of a genesis or a recovery keeps power for itself, and leaves the names and cards of the others as they are. */
@Tag("slow")
class HiddenAuthorityTest extends Terminal {
    private static final PrivateKey AUTHORS_KEY = key("signs");
    private static final AccountId AUTHORS_ACCOUNT = AccountCodec.idOf(AUTHORS_KEY.publicKey());
    private static final Validator AUTHOR = new Validator(
            "author", key("votes").publicKey(), new NodeId(key("connects").publicKey()));

    private MemberCard own;
    private Genesis.Builder genesisBuilder;

    private static PrivateKey key(String seed) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(seed)).toArray());
    }

    @BeforeEach
    void sendTheCard() throws IOException {
        ok("a", "init a");
        own = MemberCard.read(directory.resolve("a").resolve(MemberCard.FILE));
        genesisBuilder = NodeSettings.genesisBuilder("towns", List.of())
                .validator(own.validator())
                .governance(new Governance(List.of(own.governor()), 1, 1));
    }

    private String join(Genesis genesis) {
        return ok("a", commandToJoin(genesis));
    }

    private String commandToJoin(Genesis genesis) {
        GenesisFile.save(directory.resolve("genesis.json"), genesis);
        return "join genesis.json " + GenesisCodec.chainId(genesis).toHex();
    }

    @Test
    void aGenesisWithAFurtherKeyForTheOwnAccountIsJoinedOnlyOnRequest() throws MalformedException {
        PublicKey ownKey = PublicKey.parse(member("signer", "a", "keys"));
        List<PublicKey> both =
                Stream.of(ownKey, AUTHORS_KEY.publicKey()).sorted().toList();
        genesisBuilder.account(own.governor().account(), new AccountRecord(both, 1, List.of()));

        String join = commandToJoin(genesisBuilder.closedNetwork().build());

        Typed rejected = type("a", join);
        assertThat(rejected.exit()).isEqualTo(Exit.USAGE);
        assertThat(rejected.err()).contains(own.governor().account().toString(), "--accept-other-keys");
        assertThat(directory.resolve("a/genesis.json")).doesNotExist();

        assertThat(ok("a", join + " --accept-other-keys"))
                .doesNotContain("unchanged")
                .contains("OTHER KEYS or delegates for your account "
                        + own.governor().account())
                .contains("Accounts:   1 from the start, 1 of them with other keys or delegates");
        assertThat(directory.resolve("a/genesis.json")).exists();
    }

    @Test
    void foundersSeePowersOperatorsSupplyAndReaders() throws MalformedException {
        Amount stake = StakingTerms.DEFAULT.minStake();
        List<Economy.InitialStake> operators = List.of(
                new Economy.InitialStake(AUTHORS_ACCOUNT, stake, 0),
                new Economy.InitialStake(new AccountId(Hash.ZERO), Amount.of(9 * stake.units()), 0));
        Economy economy = Economy.of(
                        "TOK", Map.of(own.governor().account(), Amount.of(5), AUTHORS_ACCOUNT, Amount.of(5)))
                .withStaking(StakingTerms.DEFAULT, operators);
        Genesis genesis = genesisBuilder
                .validator(AUTHOR)
                .node(new NodeId(key("reads").publicKey()))
                .economy(economy)
                .build();

        String readers = "Nodes:      1 besides those of the validators";
        assertThat(join(genesis))
                .contains("Powers:     a 1, author 9", "Supply:     10 in 2 accounts", "any node may connect", readers)
                .contains("Operators:  no governor of the same name has the stake of a, author");
        assertThat(GenesisParts.reply(genesis).text()).contains(readers);
    }

    @Test
    void theNameOfALedgerAddsNoLineToItsParts() throws MalformedException {
        Genesis genesis = NodeSettings.genesisBuilder("pair\nmembers     a, breda", List.of())
                .validator(AUTHOR)
                .build();

        assertThat(GenesisParts.reply(genesis).text().lines())
                .filteredOn(line -> line.startsWith("members"))
                .containsExactly("members     author");
    }

    @Test
    void foundersSeeTheRolesForWhichTheirHostsWouldVote() throws MalformedException {
        ok("a", "tenant template towns.json a/card.json=127.0.0.1:1 --role gatekeeper --role root@a=");
        String template = directory.resolve("towns.json").toString();
        var trial = CommandLine.populateCommand(new TenantCommands.CreateTenant(), "pair", template, "a", "--dry-run");

        assertThat(trial.run(null).text()) // a dry run needs no host
                .contains("\"gatekeeper\" for each initial member, in its own scope", "\"root\" for \"a\", everywhere");
    }

    @Test
    void aCosignerSeesThePowersAndTheTime() throws IOException {
        Genesis genesis = genesisBuilder.validator(AUTHOR).closedNetwork().build();
        assertThat(join(genesis)).contains("unchanged").doesNotContain("Powers:", "Nodes:", "Accounts:", "Open:");
        LedgerConfig next = genesis.config().next(List.of(own.validator(), AUTHOR), List.of(1L, 999L));
        Instant time = Instant.parse("2999-01-01T00:00:00Z");
        RecoveryStatement statement = new RecoveryStatement(7, Hash.ZERO, time.toEpochMilli(), next);
        var signature = RecoveryCertificate.sign(statement, GenesisCodec.chainId(genesis), AUTHORS_KEY);
        Files.write(
                directory.resolve("signatures"),
                RecoveryCertificate.of(statement, List.of(signature)).encode().toArray());

        assertThat(ok("a", "recover cosign signatures a author"))
                .contains("Validator \"author\": power 999 of 1000", time.toString());
    }
}
