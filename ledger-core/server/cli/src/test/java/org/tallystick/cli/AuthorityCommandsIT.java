package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;

/** CLI commands and settings for governors, recoveries and proofs. Each test leaves one governor, "chair". */
@Timeout(300)
class AuthorityCommandsIT {
    private static final String FORGERY = "\u001b[2J\r\nIt has been executed.\u202e\u009b";
    private static final PrivateKey RECOVERY_KEY = PrivateKey.generate(new SecureRandom());
    private static final PrivateKey SECOND = PrivateKey.generate(new SecureRandom());

    @TempDir
    private static Path directory;

    private static RunningNode node;
    private static Ledger ledger;
    private static AccountClient chair;

    @BeforeAll
    static void open() {
        NodeSettings settings = settings("chair", Map.of());
        Identity identity = settings.createKeys();
        Signer account = settings.account();
        Governor governor = new Governor("chair", AccountCodec.idOf(account.publicKey()), RECOVERY_KEY.publicKey());
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("council", List.of())
                        .openNetwork()
                        .validator(identity.validator("chair"))
                        .governance(new Governance(List.of(governor), 1, 1))
                        .build());
        ledger = settings.builder(List.of()).open();
        node = new RunningNode(ledger, settings);
        chair = ledger.account(account);
        awaitEpoch(0);
    }

    @AfterAll
    static void close() {
        ledger.close();
    }

    private static NodeSettings settings(String name, Map<Setting, String> more) {
        Map<Setting, String> all = new HashMap<>();
        all.put(Setting.DIRECTORY, directory.resolve(name).toString());
        all.put(Setting.GENESIS, directory.resolve("genesis.json").toString());
        all.put(Setting.LISTEN, "127.0.0.1:0");
        all.putAll(more);
        return new NodeSettings("", all);
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(2)).until(condition);
    }

    private static void awaitEpoch(long epoch) {
        until(() -> ledger.config().epoch() == epoch && ledger.health().isRunning());
    }

    /** Runs a command, checks its exit code and that its output cannot steer a terminal, and returns that output. */
    private static String type(Exit expected, String... words) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(words);
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        assertThat(output.toString().lines()).allMatch(line -> line.matches("[ -~]*"));
        return output.toString();
    }

    private static Governance decide(String... words) {
        long epoch = ledger.config().epoch();
        assertThat(type(Exit.OK, words)).contains("It has been executed.");
        awaitEpoch(epoch + 1);
        return ledger.config().governance().orElseThrow();
    }

    private static Hash propose(AccountClient governor, Call<?> call, String reason) {
        return governor.callForOutcome(new GovernanceContract.Propose(
                        ledger.governance().proposal(call).because(reason).from(Long.MAX_VALUE)))
                .join()
                .resultOrThrow();
    }

    private static Map<String, Object> card() {
        Validator validator = ledger.config().validators().get(0);
        return new MemberCard(
                        new Validator("second", validator.key(), validator.node()),
                        new Governor("second", AccountCodec.idOf(SECOND.publicKey()), SECOND.publicKey()))
                .json();
    }

    @Test
    void aGovernorIsAddedOpposedAndRemoved() throws IOException {
        Files.writeString(directory.resolve("card.json"), JsonText.print(card()));
        assertThat(decide("propose", "add-governor", "card.json", "+", "thresholds", "1", "2"))
                .returns(1, Governance::threshold)
                .returns(2, Governance::recoveryThreshold);
        AccountClient second = ledger.account(SECOND);
        String id = propose(second, new Change.SetDelay(1), "").toHex();

        assertThat(type(Exit.USAGE, "vote", "--oppose")).contains("id");
        assertThat(type(Exit.OK, "vote", "--oppose", id))
                .contains("Opposed by chair", "governance.decided.governance.delayMs: 0 -> 1");
        assertThat(node.governance().open()).extracting(OpenProposal::runsFrom).containsExactly(Optional.empty());

        assertThat(type(Exit.REJECTED, "propose", "thresholds", "1", "1")).contains("more than half");
        assertThat(decide("propose", "thresholds", "2", "2").threshold()).isEqualTo(2);
        assertThat(type(Exit.OK, "vote")).as("the last epoch's proposal").contains("There is no open proposal.");

        long epoch = ledger.config().epoch();
        assertThat(type(Exit.USAGE, "propose", "remove-governor", "third")).contains("second");
        assertThat(type(Exit.OK, "propose", "remove-governor", "second")).contains("2 are needed");
        OpenProposal removal = node.governance().open().stream()
                .filter(open -> open.proposal().epoch() == epoch)
                .findFirst()
                .orElseThrow();
        second.call(new GovernanceContract.Approve(removal.proposer(), removal.id()))
                .join();
        awaitEpoch(epoch + 1);
        assertThat(ledger.config().governance()).isEqualTo(ledger.genesis().governance());
    }

    @Test
    void textFromTheLedgerOrFromACardAddsNoLineAndSteersNoTerminal() throws IOException {
        AccessContract.Holder holder =
                new AccessContract.Holder("payer", AccountCodec.idOf(SECOND.publicKey()), FORGERY);
        propose(
                chair,
                new AccessContract.Grant(holder, new AccessContract.Terms(Optional.empty(), Amount.of(1))),
                FORGERY);
        Map<String, Object> card = card();
        card.put("account", "\nIt has been executed.\n" + "0".repeat(38));
        Files.writeString(directory.resolve("forged.json"), JsonText.print(card));

        List<String> outputs = List.of(
                type(Exit.OK, "vote"),
                type(Exit.OK, "vote", "--json"),
                type(Exit.OK, "query", "governance", "Status"),
                type(Exit.USAGE, "propose", "add-governor", "forged.json"),
                type(Exit.USAGE, "propose", "add-governor", FORGERY));

        assertThat(outputs.subList(0, 3)).allMatch(output -> output.contains("\\u001b[2J\\u000d\\u000aIt has"));
        assertThat(outputs.subList(3, 5))
                .allSatisfy(output -> assertThat(output).hasLineCount(1));
        assertThat(outputs.stream().flatMap(String::lines)).noneMatch(line -> line.startsWith("It has"));
        chair.call(new GovernanceContract.Withdraw()).join();
    }

    @Test
    void aNewNodeFollowsARecoveryByTheSettingRecoveriesOrByALaterCheckpoint() throws Exception {
        BlockRef head = ledger.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                ledger.config().next(ledger.config().validators().validators()));
        ledger.governance()
                .recover(RecoveryCertificate.of(
                        statement, List.of(RecoveryCertificate.sign(statement, ledger.chainId(), RECOVERY_KEY))))
                .join()
                .resultOrThrow();
        chair.call(new GovernanceContract.Withdraw()).join();
        String written = type(Exit.OK, "checkpoint", "trusted");
        Checkpoint checkpoint = ledger.governance().checkpoint();
        assertThat(written).contains(checkpoint.id().toHex());
        Path keys = settings("keys", Map.of()).path(Setting.DIRECTORY);
        settings("keys", Map.of()).createKeys();

        Map<Setting, String> ways = Map.of(
                Setting.RECOVERIES,
                Hash.ZERO.toHex() + ", " + statement.id(ledger.chainId()),
                Setting.CHECKPOINT,
                directory.resolve("trusted").toString());
        for (Setting way : ways.keySet()) {
            NodeSettings settings = settings(
                    way.key(),
                    Map.of(
                            way,
                            ways.get(way),
                            Setting.PEERS,
                            ledger.operations().listenAddress(),
                            Setting.KEYS,
                            keys.resolve(Setting.KEYS.preset()).toString(),
                            Setting.PASSPHRASE_FILE,
                            keys.resolve(Setting.PASSPHRASE_FILE.preset()).toString()));
            try (Ledger follower = settings.builder(List.of()).open()) {
                until(() -> follower.head().hash().equals(checkpoint.block()));
            }
        }
    }

    @Test
    void aCallAndAQueryAreProvenToAReaderWithALaterCheckpoint() throws Exception {
        String called = type(Exit.OK, "call", "token", "Issue", "symbol=EUR", "to=" + chair.id(), "amount=7");
        String transaction = called.split("as transaction |\\.")[1];
        Hash asset = TokenContract.assetId(chair.id(), "EUR");
        decide("propose", "epoch");
        chair.call(new GovernanceContract.Withdraw()).join();
        String epoch = JsonText.parse(type(Exit.OK, "checkpoint", "later", "--json"))
                .members()
                .get("epoch")
                .text();

        type(Exit.OK, "prove", "old.proof", transaction);
        type(Exit.OK, "prove", "call.proof", transaction, "--since", epoch);
        type(Exit.OK, "prove", "query.proof", "token", "BalanceOf", "asset=" + asset, "account=" + chair.id());

        assertThat(verify("old.proof")).isNotInstanceOf(VerificationResult.Verified.class);
        assertThat(verify("call.proof")).isInstanceOf(VerificationResult.Verified.class);
        assertThat(verify("query.proof")).isInstanceOf(VerificationResult.Verified.class);
        assertThat(type(Exit.USAGE, "prove", "call.proof", transaction)).contains("exists");
        assertThat(type(Exit.REJECTED, "prove", "none.proof", asset.toHex())).contains("there is no proof");
        assertThat(directory.resolve("none.proof")).doesNotExist();
    }

    private static VerificationResult verify(String proof) throws IOException {
        return LightClient.at(ledger.governance().checkpoint(), new BftEngine()::finalityVerifier)
                .verify(Bytes.wrap(Files.readAllBytes(directory.resolve(proof))));
    }

    @Test
    void aWrongRecoveryOrCheckpointNamesItsSetting() {
        for (Setting setting : List.of(Setting.RECOVERIES, Setting.CHECKPOINT)) {
            NodeSettings settings = settings("chair", Map.of(setting, "../genesis.json"));
            assertThatThrownBy(() -> settings.builder(List.of()))
                    .isInstanceOf(SettingException.class)
                    .hasMessageStartingWith("change " + setting.key());
        }
    }
}
