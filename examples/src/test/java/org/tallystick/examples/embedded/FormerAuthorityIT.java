package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockRef;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RecoveryResult;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.cli.TallystickCli;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Validator;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.proof.Checkpoint;
import org.tallystick.testkit.store.InMemoryStorage;

/** Governors and validators that have left try to lead real nodes and the verifier onto a branch. */
@Timeout(600)
class FormerAuthorityIT {
    @TempDir
    private Path directory;

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }

    private static RecoveryCertificate recovery(Ledger node, Validator only, List<PrivateKey> keys) {
        BlockRef head = node.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                node.config().next(List.of(only)));
        return RecoveryCertificate.of(
                statement,
                keys.stream()
                        .map(key -> RecoveryCertificate.sign(statement, node.chainId(), key))
                        .toList());
    }

    /** A node with an empty store that knows the given peers only. */
    private static LedgerBuilder fresh(LocalCluster cluster, int identity, Ledger... peers) {
        List<InetSocketAddress> addresses = Stream.of(peers)
                .map(peer -> new InetSocketAddress(
                        "127.0.0.1",
                        Integer.parseInt(peer.operations().listenAddress().split(":")[1])))
                .toList();
        return cluster.builder(identity)
                .storage(new InMemoryStorage())
                .transport(NettyTransport.listen("127.0.0.1", 0).bootstrap(addresses));
    }

    private static void issue(Ledger node) throws Exception {
        until(() -> node.health().isRunning());
        TokenLedger.issue(node.account(PrivateKey.generate(new SecureRandom())));
    }

    private String verify(int exit, Ledger prover, ProofRequest request, String... options) throws IOException {
        Path genesis = directory.resolve("genesis.json");
        if (!Files.exists(genesis)) {
            GenesisFile.save(genesis, prover.genesis());
        }
        Path proof = Files.write(
                directory.resolve("proof"),
                prover.prove(request).join().resultOrThrow().toBytes().toArray());
        StringWriter text = new StringWriter();
        String[] words = Stream.concat(
                        Stream.of(
                                "check-proof", proof.toString(), "--trust", genesis.toString(), "--accept-one-signer"),
                        Stream.of(options))
                .toArray(String[]::new);
        int code = TallystickCli.run(text, text, words);
        assertThat(code).as("%s", text).isEqualTo(exit);
        return text.toString();
    }

    @Test
    void replacedKeysRecoverNothingAndOneMemberTakesNoHealthyNodeWithIt() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            issue(cluster.node(0));
            List<PrivateKey> oldKeys =
                    IntStream.range(0, 3).mapToObj(cluster::recoveryKey).toList();
            List<PrivateKey> newKeys = Stream.generate(() -> PrivateKey.generate(new SecureRandom()))
                    .limit(4)
                    .toList();
            cluster.decide(IntStream.range(0, 4)
                    .mapToObj(i -> new Change.ReplaceGovernor(
                            AccountCodec.idOf(cluster.governorKey(i).publicKey()),
                            new Governor(
                                    "successor-" + i,
                                    AccountCodec.idOf(newKeys.get(i).publicKey()),
                                    newKeys.get(i).publicKey())))
                    .toArray(Call<?>[]::new));
            until(() -> cluster.node(0).config().epoch() == 1);
            issue(cluster.node(0));
            cluster.awaitSameHead();
            Ledger member = cluster.node(3);

            assertThat(member.governance()
                            .recover(recovery(member, cluster.validator(3), oldKeys))
                            .join())
                    .isInstanceOfSatisfying(
                            RecoveryResult.Rejected.class,
                            rejected -> assertThat(rejected.reason()).contains("too few governors of epoch 1"));

            RecoveryCertificate good = recovery(member, cluster.validator(3), newKeys);
            member.governance().recover(good).join().resultOrThrow();
            String id = good.statement().id(member.chainId()).toHex();
            List<Ledger> healthy = cluster.nodes().subList(0, 3);
            until(() -> healthy.stream()
                    .allMatch(node -> node.health().isRunning()
                            && node.health().describe().contains(id)));
            issue(member);
            issue(cluster.node(0));
            issue(cluster.node(1));
            assertThat(healthy)
                    .allSatisfy(node -> assertThat(node.config().epoch()).isEqualTo(1));
        }
    }

    private LocalCluster oneValidator() {
        return TokenLedger.in(directory)
                .validators(1)
                .nonMembers(4)
                .genesis(Genesis.Builder::openNetwork)
                .create();
    }

    @Test
    void noVerifierOrNewNodeAcceptsAPrivateRecoveryWithoutItsId() throws Exception {
        try (LocalCluster cluster = oneValidator();
                Ledger branch = fresh(cluster, 1).open()) {
            RecoveryCertificate certificate = recovery(branch, cluster.validator(1), List.of(cluster.recoveryKey(0)));
            Hash id = certificate.statement().id(branch.chainId());
            branch.governance().recover(certificate).join().resultOrThrow();
            issue(branch);
            issue(branch);

            ProofRequest last = ProofRequest.block(branch.head().height());
            assertThat(verify(1, branch, last)).contains("RECOVERY_NOT_ACCEPTED", id.toHex(), "node-0");
            assertThat(verify(0, branch, last, "--accept-recovery", id.toHex()))
                    .contains("only by the recovery " + id, "Attested by 1 of 1");

            try (Ledger byBlocks = fresh(cluster, 2, branch).open();
                    Ledger bySnapshot =
                            fresh(cluster, 3, branch).snapshotSyncAbove(1).open();
                    Ledger consenting =
                            fresh(cluster, 4, branch).acceptRecovery(id).open()) {
                for (Ledger node : List.of(byBlocks, bySnapshot)) {
                    until(() -> node.health().isBlockedBy(Health.Cause.RECOVERY_PENDING));
                    assertThat(node.head().height()).isZero();
                    node.governance().acceptRecovery(id);
                }
                until(() -> Stream.of(byBlocks, bySnapshot, consenting)
                        .allMatch(node -> node.head().equals(branch.head())));
            }
            try (Ledger skipping = fresh(cluster, 3, branch)
                    .checkpoint(branch.governance().checkpoint())
                    .snapshotSyncAbove(1)
                    .open()) {
                until(() -> skipping.health().has(Health.Cause.KEY_HISTORY_GAP));
                skipping.operations().rebuildHistory().join();
                assertThat(skipping.keyValueStore("none").history("key").join().isTruncated())
                        .isFalse();
            }
            try (Ledger vouchedFor = fresh(cluster, 2, branch)
                    .checkpoint(branch.governance().checkpoint())
                    .open()) {
                until(() -> vouchedFor.head().equals(branch.head()));
                assertThat(vouchedFor
                                .keyValueStore("none")
                                .history("key")
                                .join()
                                .isTruncated())
                        .as("it has executed the recovery block")
                        .isFalse();
            }
        }
    }

    @Test
    void aCheckpointKeepsVerifiersAndNewNodesOffTheBranchOfOldVotingKeys() throws Exception {
        try (LocalCluster cluster = oneValidator()) {
            Ledger real = cluster.start(0);
            issue(real);
            cluster.decide(new Change.SetParameters(real.config().parameters()));
            until(() -> real.config().epoch() == 1);
            issue(real);
            Checkpoint checkpoint = real.governance().checkpoint();
            String file = directory.resolve("checkpoint").toString();
            verify(0, real, ProofRequest.block(checkpoint.height()), "--save-checkpoint", file);
            assertThat(Files.readAllBytes(Path.of(file)))
                    .isEqualTo(checkpoint.toBytes().toArray());
            assertThat(verify(0, real, ProofRequest.block(1).since(1), "--checkpoint", file))
                    .contains("Block 1,");

            InMemoryStorage misled = new InMemoryStorage();
            try (Ledger branch = fresh(cluster, 0)
                    .storage(misled)
                    .watermarks(directory.resolve("attacker-watermarks"))
                    .open()) {
                while (branch.head().height() <= checkpoint.height()) {
                    issue(branch);
                }
                assertThat(verify(1, branch, ProofRequest.block(branch.head().height()), "--checkpoint", file))
                        .contains("NOT_FROM_HERE", "prove --since 1");
                try (Ledger careful =
                                fresh(cluster, 1, branch).checkpoint(checkpoint).open();
                        Ledger credulous = fresh(cluster, 2, branch).open();
                        Ledger lucky =
                                fresh(cluster, 3, real).checkpoint(checkpoint).open()) {
                    until(() -> credulous.head().equals(branch.head())
                            && lucky.head().equals(real.head()));
                    assertThat(careful.head().height()).isZero();
                    assertThat(careful.health().isRunning()).isFalse();
                }
            }
            assertThatThrownBy(() -> fresh(cluster, 1)
                            .storage(misled)
                            .checkpoint(checkpoint)
                            .open())
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("in the checkpoint");
        }
    }
}
