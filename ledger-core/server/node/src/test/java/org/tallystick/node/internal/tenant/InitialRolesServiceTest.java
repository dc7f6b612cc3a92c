package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.node.NodeSettings;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryStorage;

/** The hosts of three founders, of whom two decide, on one node. Each test has a role of its own. */
class InitialRolesServiceTest {
    private static final PrivateKey FIRST = key(1);
    private static final PrivateKey SECOND = key(2);
    private static final PrivateKey THIRD = key(3);
    private static final String NOT_PROPOSED = "the first initial member has not proposed";

    private static Ledger ledger;

    @TempDir
    private Path directory;

    private static PrivateKey key(int number) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        Arrays.fill(seed, (byte) number);
        return PrivateKey.fromSeed(seed);
    }

    private static AccountId id(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    @BeforeAll
    static void open() {
        Identity identity = Identity.of(key(10), Optional.of(key(11)));
        List<Governor> governors = Stream.of(1, 2, 3)
                .map(number -> new Governor(
                        "founder " + number, id(key(number)), key(20 + number).publicKey()))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        Genesis genesis = NodeSettings.genesisBuilder("roles", List.of())
                .validator(identity.validator("one"))
                .governance(new Governance(governors, 2, 2))
                .build();
        ledger = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity)
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new BftEngine())
                .open();
        until(() -> ledger.health().isRunning());
    }

    @AfterAll
    static void close() {
        ledger.close();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private static Grant grant(String role, PrivateKey to) {
        return new Grant(
                new AccessContract.Holder(role, id(to), ""), new AccessContract.Terms(Optional.empty(), Amount.ZERO));
    }

    private static boolean isHeld(String role) {
        return !ledger.query(new AccessContract.HoldersOf(role, Optional.empty()))
                .join()
                .isEmpty();
    }

    private static void propose(PrivateKey governor, Proposal proposal) {
        ledger.account(governor)
                .callForOutcome(new GovernanceContract.Propose(proposal))
                .join()
                .resultOrThrow();
    }

    private LedgerService hostOf(PrivateKey account, PrivateKey proposer, Instant createdAt, Grant... grants)
            throws IOException {
        InitialRolesService.savePending(directory, id(proposer), createdAt, List.of(grants));
        LedgerService host =
                InitialRolesService.of(directory, own -> own.account(account)).orElseThrow();
        host.start(ledger);
        return host;
    }

    /** Runs a host until its task is complete. */
    private void finish(LedgerService host) {
        try (host) {
            until(() ->
                    InitialRolesService.of(directory, own -> own.account(FIRST)).isEmpty());
            assertThat(host.warnings()).isEmpty();
        }
    }

    /** Runs a host until it warns, with its task still pending. */
    private void expectWarning(LedgerService host, String text) {
        try (host) {
            until(() -> host.warnings().toString().contains(text));
        }
        assertThat(directory).isNotEmptyDirectory();
    }

    @Test
    void theFirstFounderProposesTheSecondApprovesAndTheThirdHasNothingToDo() throws IOException {
        Grant grant = grant("clerk", THIRD);
        finish(hostOf(FIRST, FIRST, ledger.now(), grant));
        assertThat(isHeld("clerk")).isFalse();

        finish(hostOf(SECOND, FIRST, ledger.now(), grant));
        assertThat(isHeld("clerk")).isTrue();

        finish(hostOf(THIRD, FIRST, ledger.now(), grant));
    }

    @Test
    void aProposalWithAFurtherCallOrAnotherHolderGetsNoVote() throws IOException {
        Grant agreed = grant("auditor", SECOND);
        for (Proposal forged : List.of(
                ledger.governance().proposal(agreed, grant("treasurer", FIRST)),
                ledger.governance().proposal(grant("auditor", FIRST)))) {
            propose(FIRST, forged);

            expectWarning(hostOf(SECOND, FIRST, ledger.now(), agreed), NOT_PROPOSED);
        }
    }

    @Test
    void theRightCallsGetNoVoteForALaterHeightOrFromAnotherFounder() throws IOException {
        Grant agreed = grant("warden", THIRD);
        propose(FIRST, ledger.governance().proposal(agreed).from(1_000_000));
        propose(THIRD, ledger.governance().proposal(agreed));

        expectWarning(hostOf(SECOND, FIRST, ledger.now(), agreed), NOT_PROPOSED);
    }

    @Test
    void aFounderThatRenouncesItsRoleGetsNoSecondDecision() throws IOException {
        Grant[] agreed = {grant("usher", FIRST), grant("usher", SECOND)};
        propose(FIRST, ledger.governance().proposal(agreed));
        finish(hostOf(SECOND, FIRST, ledger.now(), agreed));
        ledger.account(FIRST).call(new AccessContract.Renounce("usher", "")).join();
        propose(FIRST, ledger.governance().proposal(agreed));

        finish(hostOf(THIRD, FIRST, ledger.now(), agreed));

        assertThat(ledger.query(new AccessContract.HoldersOf("usher", Optional.empty()))
                        .join())
                .extracting(AccessContract.Held::holder)
                .containsExactly(agreed[1].holder());
    }

    @Test
    void aHostThatComesAfterItsTermDoesNotVote() throws IOException {
        Grant agreed = grant("keeper", FIRST);
        propose(FIRST, ledger.governance().proposal(agreed));

        finish(hostOf(SECOND, FIRST, ledger.now().minus(Duration.ofDays(31)), agreed));

        assertThat(isHeld("keeper")).isFalse();
    }

    @Test
    void aHostWhoseAccountIsNoGovernorStopsMakingBlocks() throws IOException {
        PrivateKey nonMember = key(4);

        expectWarning(hostOf(nonMember, nonMember, ledger.now(), grant("porter", FIRST)), "has given up");
    }
}
