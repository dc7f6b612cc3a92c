package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.GenesisFile;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.staking.StakingRecords.StakesOf;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Mistaken and hostile command lines, at the only validator of a ledger with stake. */
@Timeout(300)
class StakeCommandTest {
    private static final long STAKE = 4_000_000_000L;

    @TempDir
    private static Path directory;

    private static RunningNode node;
    private static AccountId founder;

    @BeforeAll
    static void createNetwork() {
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.resolve("assen").toString(), Setting.LISTEN, "127.0.0.1:0"));
        Validator validator = settings.createKeys().validator("assen");
        founder = AccountCodec.idOf(settings.account().publicKey());
        Governor governor =
                new Governor("assen", founder, PrivateKey.fromSeed(new byte[32]).publicKey());
        Economy economy = Economy.of("TALLY", Map.of(founder, Amount.of(STAKE)))
                .withStaking(StakingTerms.DEFAULT, List.of(new Economy.InitialStake(founder, Amount.of(STAKE), 10)));
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("towns", List.of())
                        .validator(validator)
                        .governance(new Governance(List.of(governor), 1, 1))
                        .economy(economy)
                        .build());
        node = new RunningNode(settings.builder(List.of()).open(), settings);
        node.ledger().ready().join();
    }

    @AfterAll
    static void closeLedger() {
        node.ledger().close();
    }

    /** A busy machine can make a node report a stall for a moment; then nothing is sent. */
    private static String stake(String words, Exit expected) {
        StringWriter output = new StringWriter();
        int code = await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                                .execute(("stake " + words).split(" ", -1)),
                        exit -> exit != Exit.NOT_READY.ordinal());
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        return output.toString();
    }

    private static long bonded() {
        return node.ledger()
                .query(new StakesOf(founder))
                .join()
                .bonded()
                .get(0)
                .amount()
                .units();
    }

    @ParameterizedTest
    @CsvSource({
        "bond assen, write one of",
        "resume assen, write one of",
        "burn assen 5, write one of",
        "bond assen 0, whole number",
        "bond assen 1e9, whole number",
        "bond assen 1.5, whole number",
        "bond assen 9223372036854775808, whole number",
        "bond 5 assen, no listed candidate",
        "bond Assen 5, no listed candidate",
        "unbond assen 999999999999999999, has only",
        "register 5, --name",
        "register 5 --name breda --commission 101, commission"
    })
    void anErrorIsReportedAndSendsNothing(String words, String advice) {
        long before = bonded();
        assertThat(stake(words, Exit.USAGE)).contains(advice);
        assertThat(bonded()).isEqualTo(before);
    }

    @Test
    void aNameCannotWriteToTheTerminal() {
        assertThat(stake("claim \u001b[2Jassen", Exit.USAGE)).doesNotContain("\u001b");
    }

    @Test
    void aValidatorIsKnownByItsNameAndByItsOperatorsAccount() {
        long before = bonded();
        assertThat(stake("bond assen 700", Exit.OK)).contains("Final in block", "It has paid a fee");
        assertThat(stake("unbond " + founder.hash().toHex() + " 200", Exit.OK)).contains("when it is released");
        assertThat(bonded()).isEqualTo(before + 500);
    }

    @Test
    void aCallThatRevertsIsNoSuccess() {
        assertThat(stake("resume", Exit.REJECTED)).doesNotContain("Keep the node running");
        stake("bond " + "00".repeat(32) + " 5", Exit.REJECTED);
    }
}
