package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.examples.embedded.TokenLedger.call;
import static org.tallystick.examples.embedded.TokenLedger.grant;
import static org.tallystick.examples.embedded.TokenLedger.newKey;
import static org.tallystick.examples.embedded.TokenLedger.rejection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Preview;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Rejection;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Spendable;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.testkit.TokenCalls;

/** Decisions, upgrades, members, keys, stops and keepers over real sockets and disks. The documents quote this code. */
@Timeout(120)
class GovernedLedgerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Scheme SCHEME = new Scheme("delft/sport/2027");

    @TempDir
    private Path directory;

    private LocalCluster cluster;

    private void createNetwork(int validators, int observers, Consumer<Genesis.Builder> genesis) {
        cluster = TokenLedger.in(directory)
                .validators(validators)
                .observers(observers)
                .nonMembers(1)
                .genesis(genesis)
                .create();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Waits until a node has every block that node 0 has now. */
    private Ledger awaitSynchronized(int index) {
        cluster.awaitHeight(cluster.node(0).head().height(), index);
        return cluster.node(index);
    }

    private AccountClient newAccount(int node) {
        return TokenLedger.newAccount(cluster.node(node));
    }

    /** Restarts nodes 0 and 1 with clocks that are ahead. */
    private Ledger daysLater(int days) {
        cluster.stopAll();
        for (int node = 0; node < 2; node++) {
            cluster.start(
                    node,
                    builder -> builder.contract(new Entitlement())
                            .clock(Clock.offset(Clock.systemUTC(), Duration.ofDays(days))));
        }
        return cluster.node(0);
    }

    @Test
    void governorsSeeWhatAProposalDoesAndWhatHasChangedSince() throws Exception {
        createNetwork(2, 0, genesis -> genesis.protocol(1));
        Ledger ledger = cluster.start(0);
        cluster.start(1);
        AccountClient governor = ledger.account(cluster.governorKey(1));
        AccountClient otherGovernor = ledger.account(cluster.governorKey(0));
        AccountClient official = newAccount(0);
        Instant endOfYear = Instant.parse("2100-01-01T00:00:00Z");

        Proposal proposal = ledger.governance()
                .proposal(
                        new AccessContract.Grant(
                                new AccessContract.Holder("payer", official.id(), "delft/sport"),
                                new AccessContract.Terms(Optional.of(endOfYear), Amount.of(50_000))),
                        new Change.SetParameters(ledger.config().parameters().toBuilder()
                                .maxLanes(64)
                                .build()));
        governor.call(new GovernanceContract.Propose(proposal)).get();

        OpenProposal open =
                ledger.governance().status().get().orElseThrow().open().get(0);
        Preview seen =
                ledger.governance().preview(open.proposal(), Locale.ENGLISH).get();
        assertThat(seen.toString())
                .contains("the role payer in \"delft/sport\"", "governance.decided.parameters.maxLanes: 1024 -> 64");
        assertThat(ledger.governance()
                        .preview(ledger.governance().proposal(Release.protocol(1, 0)), Locale.forLanguageTag("nl"))
                        .get()
                        .obstacle())
                .contains("Versie 1 geldt al; een nieuwe versie moet hoger zijn.");
        Proposal blocked = ledger.governance()
                .proposal(
                        new Change.SetParameters(ledger.config().parameters().toBuilder()
                                .maxLanes(77)
                                .build()),
                        Release.protocol(1, 0));
        assertThat(ledger.governance().preview(blocked, Locale.ENGLISH).get().toString())
                .as("an obstacle hides no value")
                .contains("WOULD REVERT", "maxLanes=77");
        cluster.decide(grant("payer", official, "delft/sport"));

        List<String> difference =
                ledger.governance().approve(otherGovernor, open, seen).get();
        assertThat(difference).anyMatch(line -> line.startsWith("+ access.holders") && line.endsWith("-> 50000"));
        assertThat(ledger.governance().status().get().orElseThrow().open()).containsExactly(open);
        assertThat(ledger.governance()
                        .approve(
                                otherGovernor,
                                open,
                                ledger.governance()
                                        .preview(proposal, Locale.ENGLISH)
                                        .get())
                        .get())
                .isEmpty();
        await().atMost(TIMEOUT)
                .until(() -> cluster.node(1).config().parameters().maxLanes() == 64);
        assertThat(cluster.node(1)
                        .query(new AccessContract.RequireRole(
                                official.id(),
                                "payer",
                                "delft/sport",
                                Amount.of(50_001),
                                ledger.head().timestamp())))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("needs the role payer");
    }

    @Test
    void aNodeWithoutConsentWarnsStopsAndContinuesWithItAndANewOneNeedsOnlyTheLastVersion() throws Exception {
        cluster = TokenLedger.in(directory)
                .validators(4)
                .observers(1)
                .separateOperators()
                .timeout(TIMEOUT)
                .genesis(genesis -> genesis.contract(ContractRefs.of(new Visits())))
                .create();
        IntStream.range(0, 3)
                .forEach(node -> cluster.start(
                        node, builder -> builder.contract(new Visits()).contract(new VisitsV2())));
        Ledger late = cluster.start(3, builder -> builder.contract(new Visits()));
        Ledger ledger = cluster.node(0);
        AccountClient alice = newAccount(0);
        call(alice, new Visits.Visit(1));
        Path backup = directory.resolve("backup");
        awaitSynchronized(3).operations().backup(backup).get();
        long height = ledger.head().height() + 30;

        ContractCode second = LedgerGovernance.codeOf(new VisitsV2());
        Release release = ledger.governance()
                .upload(ledger.account(cluster.governorKey(0)), second)
                .get();
        cluster.decide(release.from(height).withGracePeriod(Duration.ZERO));
        await().atMost(TIMEOUT)
                .until(() -> late.health().findings(Health.Cause.AWAITING_CONSENT).stream()
                        .map(Health.Finding::text)
                        .anyMatch(text -> text.startsWith("Version 2 of visits is needed from block " + height)));
        await().atMost(TIMEOUT)
                .until(() -> ledger.query(new RegistryContract.ProgressOf("visits"))
                                .get()
                                .carriers()
                                .size()
                        == 3);
        assertThatThrownBy(() -> call(alice, new VisitsV2.Convert())).hasMessageContaining("cannot read the call");
        while (ledger.head().height() < height) {
            call(alice, new Visits.Visit(2));
        }
        call(alice, new VisitsV2.GroupVisit(1, Amount.of(9)));

        await().atMost(TIMEOUT).until(() -> late.health().isBlockedBy(Health.Cause.AWAITING_CONSENT));
        assertThat(late.health().describe()).contains(second.hash().toHex(), "acceptCode");
        assertThat(late.head().height()).isLessThan(height);
        assertThat(late.query(new Visits.VisitorsOf(1)).get()).isEqualTo(1);
        assertThat(ledger.config().epoch()).isZero();
        Proof schema = ledger.prove(ProofRequest.ledgerValue(StateKeys.schema(new Visits().id())))
                .get()
                .resultOrThrow();
        assertThat(((Claim.Held) schema.claims().get(0)).value()).contains(second.schema());
        Hash proposal = late.query(new RegistryContract.ProposalOfCode(second.hash()))
                .get()
                .orElseThrow();
        AccountClient lateGovernor = late.account(cluster.governorKey(3));
        call(lateGovernor, new GovernanceContract.Approve(lateGovernor.id(), proposal));
        assertThat(awaitSynchronized(3).query(new Visits.VisitorsOf(1)).get()).isEqualTo(10);

        // A restored node reaches the activation before the block with its governor's approval.
        cluster.stop(3);
        Files.move(cluster.directory(3).resolve("store"), directory.resolve("old store"));
        LedgerStores.restore(backup, cluster.storage(3), cluster.genesis(), new BftEngine());
        cluster.start(3, builder -> builder.contract(new Visits()));
        assertThat(awaitSynchronized(3).query(new Visits.VisitorsOf(1)).get()).isEqualTo(10);

        ContractCode third = cluster.release(new VisitsV2(new VisitsV2.Settings(3)));
        call(alice, new Visits.Visit(1));
        cluster.start(4, builder -> builder.contract(new Visits()).acceptCode(third.hash()));
        assertThat(awaitSynchronized(4).query(new Visits.VisitorsOf(1)).get()).isEqualTo(11);
        assertThat(cluster.node(4).governance().code(third.hash()).get()).contains(third);
    }

    @Test
    void aNodeThatWasDownDuringAReleaseResumesWhenItsGovernorApproves() throws Exception {
        cluster = TokenLedger.in(directory)
                .validators(4)
                .separateOperators()
                .timeout(TIMEOUT)
                .genesis(genesis -> genesis.contract(ContractRefs.of(new Visits())))
                .create();
        IntStream.range(0, 4).forEach(node -> cluster.start(node, builder -> builder.contract(new Visits())));
        Ledger ledger = cluster.node(0);
        AccountClient alice = newAccount(0);
        call(alice, new Visits.Visit(1));
        awaitSynchronized(3);
        cluster.stop(3);
        ContractCode second = LedgerGovernance.codeOf(new VisitsV2());
        Release release = ledger.governance()
                .upload(ledger.account(cluster.governorKey(0)), second)
                .get();
        cluster.decide(release.withGracePeriod(Duration.ZERO));
        await().atMost(TIMEOUT)
                .until(() ->
                        ledger.query(new RegistryContract.AllVersions()).get().versionOf("visits") == 2);
        call(alice, new Visits.Visit(1));

        Ledger late = cluster.start(3, builder -> builder.contract(new Visits()));
        // The node first asks its peers for the active version, and must not report that it waits until then.
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> late.health().isBlockedBy(Health.Cause.AWAITING_CONSENT));
        assertThat(late.governance().code(second.hash()).get()).contains(second);
        Hash proposal = late.query(new RegistryContract.ProposalOfCode(second.hash()))
                .get()
                .orElseThrow();
        AccountClient governor = late.account(cluster.governorKey(3));
        call(governor, new GovernanceContract.Approve(governor.id(), proposal));

        assertThat(awaitSynchronized(3).query(new Visits.VisitorsOf(1)).get()).isEqualTo(2);
    }

    @Test
    void aContractIsAddedAndTheProtocolRaisedUpToWhatTheNodesKnow() throws Exception {
        createNetwork(1, 1, genesis -> genesis.protocol(1));
        Ledger ledger = daysLater(0);
        cluster.decide(Release.builtIn(BridgeContract.ID));
        await().atMost(TIMEOUT)
                .until(() ->
                        ledger.query(new RegistryContract.AllVersions()).get().versionOf("bridge") == 1);
        List<Signer> both = List.of(newKey(), newKey());
        AccountClient alice = ledger.account(both.get(0));
        call(
                alice,
                new AccountsContract.ChangeKeys(new AccountsContract.Keys(
                        both.stream().map(Signer::publicKey).sorted().toList(), 2, List.of())));
        LongSupplier price = () -> ledger.account(alice.id(), both)
                .callForOutcome(new AccountsContract.StopRecovery())
                .join()
                .receiptOrThrow()
                .resourcesUsed();
        long before = price.getAsLong();

        cluster.decide(Release.protocol(2, 0));
        await().atMost(TIMEOUT).until(() -> ledger.config().parameters().protocol() == 2);
        assertThat(price.getAsLong()).isEqualTo(before + 500);

        Release unknown = Release.protocol(Parameters.MAX_PROTOCOL + 1, 0);
        cluster.decide(unknown);
        call(
                ledger.account(cluster.identity(0).validatorKey().orElseThrow()),
                new RegistryContract.Announce(unknown, true));
        await().atMost(TIMEOUT).until(() -> ledger.health().state() == Health.State.FAILED);
        assertThat(daysLater(0).health())
                .matches(health -> health.state() == Health.State.FAILED)
                .extracting(Health::describe)
                .asString()
                .contains("the protocol", "a newer Tallystick");
    }

    @ParameterizedTest
    @CsvSource({"open, true, true", "hybrid, true, false", "closed, false, false"})
    void aNonMembersRightsDependOnTheNetworkType(String kind, boolean verifiesAndReads, boolean writes)
            throws Exception {
        createNetwork(
                1,
                0,
                switch (kind) {
                    case "open" -> Genesis.Builder::openNetwork;
                    case "hybrid" -> Genesis.Builder::hybridNetwork;
                    default -> Genesis.Builder::closedNetwork;
                });
        AccountClient governor = cluster.start(0).account(cluster.governorKey(0));
        TokenLedger.issue(governor);

        Ledger nonMember = cluster.start(1);
        if (verifiesAndReads) {
            assertThat(TokenLedger.supply(awaitSynchronized(1), governor.id(), "EUR"))
                    .isEqualTo(1);
        } else {
            await().atMost(TIMEOUT).until(() -> nonMember.health().toString().contains("does not admit"));
            assertThat(nonMember.head().height()).isZero();
        }
        if (!writes) { // otherwise node 0 would admit the new key
            cluster.decide(new AccessContract.Revoke(
                    new AccessContract.Holder(MembersContract.GATEKEEPER, governor.id(), cluster.name(0))));
        }
        assertThat(rejection(newAccount(0)))
                .isEqualTo(writes ? Optional.empty() : Optional.of(Rejection.Reason.NOT_ADMITTED));
    }

    @Test
    void anOrganisationIsAdmittedAndRemoved() throws Exception {
        createNetwork(2, 0, Genesis.Builder::closedNetwork);
        cluster.start(0);
        cluster.start(1);
        AccountClient gatekeeper = newAccount(0);
        AccountClient clerk = newAccount(0);
        NodeId node = cluster.identity(2).nodeId();
        String ownOrganisation = "node-0";

        Call<?>[] calls = {
            new MembersContract.AdmitAccount(ownOrganisation, gatekeeper.id()),
            new AccessContract.Grant(
                    new AccessContract.Holder(MembersContract.GATEKEEPER, gatekeeper.id(), AccessContract.EVERYWHERE),
                    AccessContract.Terms.UNLIMITED)
        };
        cluster.decide(calls);
        gatekeeper.call(new MembersContract.AdmitOrganisation("delft")).get();
        gatekeeper.call(new MembersContract.AdmitNode("delft", node)).get();
        gatekeeper.call(new MembersContract.AdmitAccount("delft", clerk.id())).get();
        cluster.decide(grant(MembersContract.GATEKEEPER, clerk, "delft"));
        Ledger delft = cluster.start(2);
        awaitSynchronized(2);
        assertThatThrownBy(() -> call(clerk, new MembersContract.RemoveAccount(ownOrganisation, gatekeeper.id())))
                .hasMessageContaining("needs the role gatekeeper");
        assertThatThrownBy(() -> call(clerk, new MembersContract.AdmitAccount("delft", gatekeeper.id())))
                .hasMessageContaining("belongs to the organisation");
        assertThatThrownBy(() -> call(gatekeeper, new MembersContract.RemoveOrganisation("node-1")))
                .hasMessageContaining("must first remove the validator");

        gatekeeper.call(new MembersContract.RemoveOrganisation("delft")).get();
        await().atMost(Duration.ofSeconds(8))
                .until(() -> delft.operations().peers().isEmpty());
        call(gatekeeper, new MembersContract.AdmitOrganisation("delft"));
        assertThat(rejection(clerk)).contains(Rejection.Reason.NOT_ADMITTED);
        assertThat(delft.head().height()).isLessThan(awaitSynchronized(1).head().height());
    }

    @Test
    void delegatesReplaceALostKey() throws Exception {
        createNetwork(1, 1, genesis -> {});
        Ledger ledger = daysLater(0);
        PrivateKey key = newKey();
        PrivateKey newKey = newKey();
        AccountClient alice = ledger.account(key);
        AccountClient delegate = newAccount(1);

        var keys = new AccountsContract.Keys(List.of(key.publicKey()), 1, List.of(delegate.id()));
        alice.call(new AccountsContract.ChangeKeys(keys)).get();
        var newKeys = new AccountsContract.Keys(List.of(newKey.publicKey()), 1, List.of(delegate.id()));
        delegate.call(new AccountsContract.Recover(alice.id(), newKeys)).get();
        long before = ledger.head().height() + 1;

        ledger = daysLater(8);
        delegate = newAccount(0);
        Transaction early = Transaction.builder(ledger.chainId(), alice.id())
                .laneAndSequence(999, 1)
                .validUntil(Instant.now().plus(Duration.ofDays(8)).plusSeconds(600))
                .call(TokenContract.ID, TokenCalls.issue("EUR", alice.id(), 1))
                .build();
        CompletableFuture<SubmitResult> pending = ledger.submitForOutcome(TransactionCodec.sign(early, List.of(key)));
        LedgerChain chain = cluster.node(0).chain();
        Hash earlyId = TransactionCodec.id(early);
        await().atMost(TIMEOUT).until(() -> chain.status(earlyId).get() instanceof TransactionStatus.Pending);
        delegate.call(new AccountsContract.Complete(alice.id(), newKeys)).get();
        AccountClient again = ledger.account(alice.id(), List.of(newKey));

        assertThat(pending.get()).isInstanceOf(SubmitResult.Indeterminate.class);
        assertThat(rejection(again)).isEmpty();
        assertThat(rejection(ledger.account(key))).contains(Rejection.Reason.WRONG_SIGNERS);
        assertThat(awaitSynchronized(1)
                        .query(new AccountsContract.KeysAt(alice.id(), before))
                        .get())
                .isEqualTo(keys);
    }

    @Test
    void twoOrganisationsStopAContractAndRefundsContinue() throws Exception {
        createNetwork(1, 1, genesis -> genesis.openNetwork().contract(ContractRefs.of(new Entitlement())));
        Ledger ledger = daysLater(0);
        AccountClient shop = newAccount(1);
        AccountClient ofDelft = newAccount(0);
        AccountClient ofLeiden = newAccount(1);
        PaymentId payment = new Reservations(cluster, SCHEME).reserve(shop);
        cluster.decide(
                new Confirm(payment),
                grant(AccessContract.STOPPER, ofDelft, "delft"),
                grant(AccessContract.STOPPER, ofLeiden, "leiden"));

        Instant tomorrow = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
        var halt = new AccessContract.Halt("", "leak", tomorrow);
        ofDelft.call(new AccessContract.Stop(new AccessContract.Veto("entitlement", "delft"), halt))
                .get();
        ofLeiden.call(new AccessContract.Stop(new AccessContract.Veto("entitlement", "leiden"), halt))
                .get();

        Call<Void> leave = new Leave(SCHEME);
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(() -> call(shop, leave))
                .satisfies(e -> assertThat(e.reason()).contains(new AccessContract.Stopped("leak", tomorrow)));
        call(shop, new Refund(payment, Quantity.cents(1_000)));
        var spendable = new Spendable(SCHEME, tomorrow);
        var verified = (VerificationResult.Verified) ledger.trust()
                .lightClient(new BftEngine()::finalityVerifier)
                .verify(cluster.node(1).prove(spendable).get().resultOrThrow());
        assertThat(verified.answer(new Entitlement(), spendable).cents()).isEqualTo(Amount.of(22_000));
        ofDelft.call(new AccessContract.Resume(new AccessContract.Veto("entitlement", "delft")))
                .get();
        call(shop, leave);
    }

    @Test
    void theKeepersOfTwoNodesConfirmAReservationOnce() throws Exception {
        createNetwork(1, 1, genesis -> genesis.contract(ContractRefs.of(new Entitlement())));
        daysLater(0);
        AccountClient shop = newAccount(1);
        new Reservations(cluster, SCHEME).reserve(shop);

        Ledger ledger = daysLater(15);

        BalanceOf balance = new BalanceOf(new Payee(SCHEME, shop.id()));
        await().atMost(TIMEOUT).until(() -> !ledger.query(balance).get().owed().isZero());
        assertThat(ledger.query(balance).get().owed()).isEqualTo(Amount.of(9_000));
    }
}
