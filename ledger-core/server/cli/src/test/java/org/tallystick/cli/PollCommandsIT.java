package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.server.BallotExtension;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.poll.PollFilesTest;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.proof.Checkpoint;
import org.tallystick.support.AtomicFiles;

/** The commands of the guide to polls, on a closed network whose one node has the trustees of three governors. */
@Timeout(300)
class PollCommandsIT {
    private final Map<String, Signer> governors = new HashMap<>();
    private final AdjustableClock clock = new AdjustableClock();

    @TempDir
    private Path directory;

    private RunningNode node;

    @Test
    void aPollIsProposedVotedInAndExportedWithoutAnApplication() throws Exception {
        try (NodeSettings settings = createNetwork();
                Ledger ledger = open(settings)) {
            node = new RunningNode(ledger, settings);
            ledger.ready().join();
            String poll = makeFiles();
            assertThat(atNode("propose poll terms.json codes.txt", Exit.USAGE)).contains("not the public list");
            assertThat(atNode("poll upload list.txt", Exit.REJECTED)).contains("no such poll");

            atNode("propose poll terms.json list.txt", Exit.OK);
            assertThat(atNode("poll upload list.txt", Exit.OK)).contains("all 20 credentials");
            atNode("poll export " + poll + " out", Exit.NOT_READY);
            ledger.trust().save(directory.resolve("trust.json"));
            String relays = "poll vote --relay http://127.0.0.1:1 --relay "
                    + ledger.service(HttpGateway.class).orElseThrow().uri() + " " + poll;
            String vote = relays + " --trust trust.json --ballot ";
            assertThat(here(vote + ballot(), Exit.NOT_READY))
                    .contains("2) 4000000 cents: \"A playground\"", "not looked up");
            consentAndAwaitOpening(poll);
            atNode("poll export " + poll + " early", Exit.OK);

            assertThat(here(vote + ballot(), Exit.OK)).contains("2) 4000000 cents: \"A playground\"", "has not voted");
            aChainIdIsNotEnoughForALedgerWithOneFounder(relays + " --ballot " + ballot());
            assertThat(here(vote + ballot("1,2", "1"), Exit.USAGE)).contains("question 1 takes");
            assertThat(here(vote.replace(poll, "NoSuchPoll23456") + ballot("1", "1"), Exit.NOT_READY))
                    .contains("no ballot was sent", "no such poll");
            aCheckpointWithdrawsTheSignersOfTheProof(vote + ballot("1", "1"), settings.genesis());
            String received = here(vote + ballot("none", "1,2"), Exit.OK);
            assertThat(here(vote + ballot(), Exit.OK)).endsWith(received);
            assertThat(here(vote + ballot("1", "1"), Exit.REJECTED)).contains("the first is final");

            atNode("poll export " + poll + " out", Exit.OK);
            assertThat(PollVerifier.verify(directory.resolve("out/" + poll + ".bel"), 1))
                    .isInstanceOfSatisfying(
                            PollVerifier.Valid.class,
                            valid -> assertThat(valid.ballots()).isOne());
            assertThat(directory.resolve("out/" + poll + ".proof")).isNotEmptyFile();
            onlyItsOwnProofTiesTheRecordToTheLedger(poll);
            onlyAProofShowsThatThePollIsVoid(poll);
            Hash recovery = aVoterFollowsARecoveryOnlyByItsId(vote + ballot(), received);
            aVerdictInJsonNamesTheRecovery(poll, recovery);
        }
    }

    private void aChainIdIsNotEnoughForALedgerWithOneFounder(String lookUp) {
        String byId = lookUp + " --chain " + node.ledger().chainId();
        assertThat(here(lookUp, Exit.USAGE)).contains("--trust", "--chain");
        assertThat(here(byId, Exit.REJECTED)).contains("\"delft\"", "--trust", "--accept-one-signer");
        assertThat(here(byId + " --accept-one-signer", Exit.OK)).contains("has not voted");
        assertThat(here(byId + " --trust trust.json", Exit.OK)).contains("has not voted");
        here(lookUp + " --trust trust.json --chain " + Hash.ZERO.toHex(), Exit.OTHER_LEDGER);
    }

    private Hash aVoterFollowsARecoveryOnlyByItsId(String lookUp, String received) {
        // A trustee's late call can overtake the statement.
        Hash id = await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(this::recover, Objects::nonNull);
        node.ledger()
                .account(governors.get("delft"))
                .callForOutcome(new GovernanceContract.Withdraw())
                .join();

        assertThat(here(lookUp, Exit.NOT_READY)).contains("no ballot was sent", "recovery");
        here(lookUp + " --accept-recovery " + Hash.ZERO.toHex(), Exit.NOT_READY);
        assertThat(here(lookUp + " --accept-recovery " + id.toHex(), Exit.OK)).endsWith(received);
        return id;
    }

    private void aVerdictInJsonNamesTheRecovery(String poll, Hash recovery) {
        atNode("poll export " + poll + " late", Exit.OK);
        String verify = "poll verify late/" + poll + ".bel --json --trust trust.json" + " --proof late/" + poll
                + ".proof --accept-recovery " + recovery.toHex();

        assertThat(here(verify, Exit.OK)).contains("\"recoveries\":[\"" + recovery.toHex() + "\"]");

        node.ledger().trust().save(directory.resolve("current.json"));
        String late = "poll verify late/" + poll + ".bel --json --trust current.json --proof late/" + poll + ".proof";
        assertThat(here(late, Exit.OK)).contains("\"recoveries\":[]", "\"soleSigners\":[\"delft\"]");
    }

    /** Has all governors name the same validator again, and returns the id of that recovery. */
    private Hash recover() {
        Ledger ledger = node.ledger();
        BlockRef head = ledger.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                ledger.config().next(ledger.config().validators().validators()));
        List<TransactionSignature> signatures = governors.values().stream()
                .map(key -> RecoveryCertificate.sign(statement, ledger.chainId(), key))
                .toList();
        ledger.governance()
                .recover(RecoveryCertificate.of(statement, signatures))
                .join()
                .resultOrThrow();
        return statement.id(ledger.chainId());
    }

    /** For this voter the relay's validator is a former one, which could prove a poll with an election key of its own. */
    private void aCheckpointWithdrawsTheSignersOfTheProof(String vote, Genesis genesis) throws Exception {
        NodeId nodeId = new NodeId(governors.get("leiden").publicKey());
        Validator successor = new Validator("gouda", governors.get("gouda").publicKey(), nodeId);
        LedgerConfig next = genesis.config().next(List.of(successor));
        Checkpoint later = new Checkpoint(node.ledger().chainId(), 1, Hash.ZERO, next);
        Files.write(directory.resolve("later.checkpoint"), later.toBytes().toArray());

        assertThat(here(vote + " --checkpoint later.checkpoint", Exit.NOT_READY))
                .contains("no ballot was sent");
    }

    private void onlyAProofShowsThatThePollIsVoid(String poll) {
        clock.setAhead(Duration.ofDays(2));
        awaitPhase(poll, Phase.VOID);
        atNode("poll export " + poll + " void", Exit.OK);
        String withProof = " --trust trust.json --proof void/" + poll + ".proof";
        String verify = "poll verify void/" + poll + ".bel";

        assertThat(here(verify + withProof, Exit.OK)).contains("Verdict: VALID and VOID");
        assertThat(here(verify + withProof + " --json", Exit.OK)).contains("\"verdict\":\"VOID\"");
        assertThat(here(verify, Exit.values()[4])).contains("Verdict: NO RESULT");
        assertThat(here("poll verify out/" + poll + ".bel" + withProof, Exit.values()[1]))
                .contains("NOT_THE_LEDGERS");
    }

    private void onlyItsOwnProofTiesTheRecordToTheLedger(String poll) throws Exception {
        String verify = "poll verify --unfinished --trust trust.json out/" + poll + ".bel --proof ";
        Exit rejected = Exit.values()[1];
        assertThat(here(verify + "out/" + poll + ".proof", Exit.OK))
                .contains("whole record as of block", "NO RESULT", "the poll is OPEN")
                .contains("Chain id:    " + node.ledger().chainId());
        assertThat(here(verify + "early/" + poll + ".proof", rejected)).contains("NOT_THE_LEDGERS", "last event");
        assertThat(here(verify + "list.txt", rejected)).contains("proves nothing");

        String ofGenesis = verify.replace("trust.json", "delft/genesis.json") + "out/" + poll + ".proof";
        assertThat(here(ofGenesis, rejected)).contains("--trust", "--accept-one-signer");
        assertThat(here(ofGenesis + " --accept-one-signer", Exit.OK)).contains("One validator alone, \"delft\"");
        assertThat(here(verify.replace(" --proof ", ""), Exit.USAGE)).contains("--proof");
    }

    /** Writes the first code and some answers, and returns the name of that file. */
    private String ballot(String... answers) throws Exception {
        String code = Files.readAllLines(directory.resolve("codes.txt")).get(0);
        Files.writeString(directory.resolve("ballot.txt"), code + "\n" + String.join("\n", answers));
        return "ballot.txt";
    }

    /** Returns the poll's id. */
    private String makeFiles() throws Exception {
        String printed = here("poll codes 20 codes.txt list.txt", Exit.OK);
        assertThat(here("poll codes 20 more.txt list.txt", Exit.USAGE)).contains("exists already");
        Path codes = directory.resolve("codes.txt");
        String code = Files.readAllLines(codes).get(0);
        assertThat(AtomicFiles.exposure(codes)).isEmpty();
        assertThat(printed + Files.readString(directory.resolve("list.txt"))).doesNotContain(code);
        Ledger ledger = node.ledger();
        Files.writeString(
                directory.resolve("terms.json"),
                PollFilesTest.TERMS
                        .replace(
                                "2030-05-01T09:00+02:00",
                                ledger.now().minusSeconds(60).toString())
                        .replace(
                                "2030-05-15T21:00+02:00",
                                ledger.now().plusSeconds(86_400).toString()));
        return Files.readAllLines(directory.resolve("list.txt")).get(0);
    }

    private void consentAndAwaitOpening(String poll) {
        governors.forEach((name, key) -> {
            AccountClient governor = node.ledger().account(key);
            governor.call(new Consent(poll, head(poll).terms(), name, governor.id()))
                    .join();
        });
        awaitPhase(poll, Phase.OPEN);
    }

    private void awaitPhase(String poll, Phase phase) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(2))
                .until(() -> head(poll).phase() == phase);
    }

    private Head head(String poll) {
        return node.ledger().query(new HeadOf(poll)).join().orElseThrow();
    }

    private NodeSettings createNetwork() {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.resolve("delft").toString(),
                        Setting.LISTEN, "127.0.0.1:0",
                        Setting.GATEWAY_LISTEN, "127.0.0.1:0",
                        BallotExtension.RELAY, "true"));
        Validator validator = settings.createKeys().validator("delft");
        governors.put("delft", settings.account());
        for (String name : List.of("gouda", "leiden")) {
            governors.put(
                    name,
                    PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(name)).toBytes().toArray()));
        }
        List<Governor> seats = governors.entrySet().stream()
                .map(named -> new Governor(
                        named.getKey(),
                        AccountCodec.idOf(named.getValue().publicKey()),
                        named.getValue().publicKey()))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                settings.genesisBuilderWithApplication("towns", List.of())
                        .closedNetwork()
                        .validator(validator)
                        .governance(new Governance(seats, 1, 2))
                        .build());
        return settings;
    }

    private Ledger open(NodeSettings settings) {
        LedgerBuilder builder = settings.addServices(settings.builder(List.of()), Optional.empty());
        governors.forEach((name, key) -> builder.service(
                new Trustee(ledger -> ledger.account(key), directory.resolve(name + "-seeds"), Duration.ofMillis(20))));
        return builder.clock(clock).open();
    }

    private String atNode(String commandLine, Exit expected) {
        return type(commandLine, Optional.of(node), expected);
    }

    private String here(String commandLine, Exit expected) {
        return type(commandLine, Optional.empty(), expected);
    }

    private String type(String commandLine, Optional<RunningNode> at, Exit expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, at)
                .execute(commandLine.split(" "));
        assertThat(Exit.values()[code]).as("%s: %s", commandLine, output).isEqualTo(expected);
        return output.toString();
    }
}
