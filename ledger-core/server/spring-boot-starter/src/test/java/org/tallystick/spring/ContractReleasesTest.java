package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.ReleaseProposer;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryStorage;

/** What becomes of a contract bean that the ledger does not have, or has in another form. */
@Timeout(240)
@Tag("slow")
class ContractReleasesTest {
    private static final String SOURCE = """
        import org.tallystick.contract.*;
        public class Answer extends RecordContract {
            public record Ask() implements Query<Integer> {}
            public Answer() {
                super("answer", 1);
                query(Ask.class, (ask, state) -> 41);
            }
        }
        """;

    @TempDir
    private Path directory;

    private final List<URLClassLoader> loaders = new ArrayList<>();
    private final List<PrivateKey> governors = List.of(key(), key(), key());

    private static PrivateKey key() {
        return PrivateKey.generate(new SecureRandom());
    }

    @AfterEach
    void closeLoaders() throws IOException {
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
    }

    private ApplicationContextRunner developmentHostWith(String source) throws Exception {
        Path classes = Files.createTempDirectory(directory, "classes");
        Path file = Files.writeString(classes.resolve("Answer.java"), source);
        String[] words = {"-proc:none", "--release", "17", "-cp", System.getProperty("java.class.path"), file.toString()
        };
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, words))
                .isZero();
        URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        loaders.add(loader);
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LedgerAutoConfiguration.class))
                .withBean(loader.loadClass("Answer").asSubclass(Contract.class))
                .withPropertyValues(
                        "tallystick.development=true",
                        "tallystick.directory=" + directory.resolve("ledger"),
                        "tallystick.listen=127.0.0.1:0");
    }

    private static int versionOf(String name, Ledger ledger) {
        return ledger.query(new RegistryContract.AllVersions()).join().versionOf(name);
    }

    @Test
    void aDevelopmentLedgerFollowsTheEditedClassOrSaysWhatIsMissing() throws Exception {
        developmentHostWith(SOURCE).run(context -> assertThat(context).hasNotFailed());
        developmentHostWith("// A comment moves the lines.\n" + SOURCE)
                .run(context -> assertThat(context).hasNotFailed());

        String edited = SOURCE.replace("41", "42");
        developmentHostWith(edited)
                .run(context -> assertThat(versionOf("answer", context.getBean(Ledger.class)))
                        .isEqualTo(3));
        developmentHostWith(edited.replace("Ask", "Request"))
                .run(context -> assertThat(new LedgerFailureAnalyzer()
                                .analyze(context.getStartupFailure())
                                .getAction())
                        .startsWith("Fix the contract")
                        .contains("the query Ask existed", "delete the directory"));
        developmentHostWith(edited.replace("\", 1)", "\", 7)"))
                .withBean(Bell.class)
                .run(context -> {
                    assertThat(versionOf("answer", context.getBean(Ledger.class)))
                            .isEqualTo(7);
                    Hosts.ring(context, 1);
                });
    }

    @Test
    void changedCodeUnderTheActiveVersionFailsTheStartAndEachRemedyWorks() throws Exception {
        developmentHostWith(SOURCE).run(context -> assertThat(context).hasNotFailed());
        String edited = SOURCE.replace("41", "42");

        developmentHostWith(edited)
                .withPropertyValues("tallystick.development=false")
                .run(context -> assertThat(new LedgerFailureAnalyzer()
                                .analyze(context.getStartupFailure())
                                .getDescription())
                        .contains("Answer differs from version 1", "set its version to 2", "another compiler")
                        .contains("tallystick.propose-releases=true", "remove its bean"));

        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LedgerAutoConfiguration.class))
                .withPropertyValues(
                        "tallystick.directory=" + directory.resolve("ledger"), "tallystick.listen=127.0.0.1:0")
                .run(context -> assertThat(versionOf("answer", context.getBean(Ledger.class)))
                        .isEqualTo(1));
        developmentHostWith(edited.replace("\", 1)", "\", 2)"))
                .withPropertyValues("tallystick.development=false", "tallystick.propose-releases=true")
                .run(context -> await().atMost(Duration.ofMinutes(1))
                        .until(() -> versionOf("answer", context.getBean(Ledger.class)) == 2));
    }

    /** One validator, and three governors who must all approve. */
    private Ledger openLedger() {
        Identity identity = Identity.of(key(), Optional.of(key()));
        List<Governor> seats = Stream.of(0, 1, 2)
                .map(i -> new Governor(
                        "g" + i,
                        AccountCodec.idOf(governors.get(i).publicKey()),
                        governors.get(i).publicKey()))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        Ledger ledger = new LedgerBuilder()
                .genesis(NodeSettings.genesisBuilder("towns", List.of())
                        .validator(identity.validator("node"))
                        .governance(new Governance(seats, 3, 3))
                        .build())
                .identity(identity)
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new BftEngine())
                .contract(new Bell())
                .open();
        ledger.ready().join();
        return ledger;
    }

    private ReleaseProposer proposer(Ledger ledger, int governor) {
        return new ReleaseProposer(
                ledger, ledger.account(governors.get(governor)), List.of(LedgerGovernance.codeOf(new Bell())));
    }

    private static List<OpenProposal> open(Ledger ledger) {
        return ledger.governance().status().join().orElseThrow().open();
    }

    private void call(Ledger ledger, int governor, Call<?> call) {
        ledger.account(governors.get(governor)).callForOutcome(call).join().resultOrThrow();
    }

    @Test
    void restartsReplicasAndOtherOrganisationsArriveAtOneDecision() {
        try (Ledger ledger = openLedger()) {
            assertThat(proposer(ledger, 0).step()).isFalse();
            long height = ledger.head().height();
            assertThat(proposer(ledger, 0).step()).isFalse();
            assertThat(ledger.head().height()).as("after a restart").isEqualTo(height);

            ReleaseProposer second = proposer(ledger, 1);
            second.step();
            OpenProposal proposal = open(ledger).get(0);
            assertThat(proposal.approvals()).hasSize(2);
            call(ledger, 1, new GovernanceContract.Retract(proposal.proposer(), proposal.id()));
            second.step();
            assertThat(open(ledger).get(0).approvals())
                    .as("after a person retracted")
                    .hasSize(1);
            call(ledger, 1, new GovernanceContract.Oppose(proposal.proposer(), proposal.id()));
            assertThatThrownBy(proposer(ledger, 1)::step).hasMessageContaining("opposes it");
            call(ledger, 1, new GovernanceContract.Approve(proposal.proposer(), proposal.id()));

            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(LedgerAutoConfiguration.class))
                    .withBean(Ledger.class, () -> ledger)
                    .withBean(AccountClient.class, () -> ledger.account(governors.get(2)))
                    .withBean(Bell.class)
                    .withPropertyValues(ContractReleases.PROPERTY + "=true")
                    .run(context -> {
                        await().atMost(Hosts.TIMEOUT).until(() -> versionOf("bell", ledger) == 1);
                        assertThat(second.step()).isTrue();
                    });
        }
    }

    @Test
    void itApprovesNothingButItsOwnCodeImmediatelyAndReplacesNoOtherProposal() {
        try (Ledger ledger = openLedger()) {
            ContractCode code = LedgerGovernance.codeOf(new Bell());
            LedgerGovernance governance = ledger.governance();
            governance
                    .release(ledger.account(governors.get(0)), List.of(code), new Change.SetDelay(60_000))
                    .join();
            call(
                    ledger,
                    1,
                    new GovernanceContract.Propose(
                            governance.proposal(Release.of(code).from(1_000_000))));

            assertThatThrownBy(proposer(ledger, 0)::step).hasMessageContaining("would replace this governor's");
            proposer(ledger, 2).step();
            assertThat(open(ledger))
                    .hasSize(3)
                    .allMatch(proposal -> proposal.approvals().size() == 1);
        }
    }
}
