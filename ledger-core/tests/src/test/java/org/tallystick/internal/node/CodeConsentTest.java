package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.internal.node.FeeLedger.FIRST;
import static org.tallystick.internal.node.FeeLedger.OWN;
import static org.tallystick.internal.node.FeeLedger.SECOND;
import static org.tallystick.internal.node.FeeLedger.THIRD;
import static org.tallystick.internal.node.FeeLedger.USER;
import static org.tallystick.internal.node.FeeLedger.VALIDATOR;
import static org.tallystick.internal.node.FeeLedger.code;
import static org.tallystick.internal.node.FeeLedger.fee;
import static org.tallystick.internal.node.FeeLedger.id;
import static org.tallystick.internal.node.FeeLedger.until;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.RevertedException;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.fees.Fee;
import org.tallystick.testkit.fees.LimitedFee;
import org.tallystick.testkit.fees.Neighbours;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** Which code a node runs, and what it does without its operator's consent. */
@Timeout(120)
class CodeConsentTest {
    private final FeeLedger fees = new FeeLedger();
    private final Hash ofGenesis = code(1, 1).hash();
    private final ContractCode second = code(2, 5);

    @AfterEach
    void close() {
        fees.close();
    }

    private long sell() {
        return fees.call(USER, new Fee.Sell(100));
    }

    @Test
    void theCodeOfTheGenesisRunsWhateverSettingTheHostsCopyHas() {
        fees.open(fees.policy(fee(1, 999)));

        assertThat(sell()).isEqualTo(1);
        assertThat(code(1, 999).hash()).isNotEqualTo(ofGenesis);
        assertThat(CodePackager.isEdited(fee(1, 999), code(1, 1))).isTrue();
        assertThat(CodePackager.isEdited(fee(1, 1), code(1, 1))).isFalse();
        Contract<?> withStubs = new Neighbours.Asking();
        assertThat(CodePackager.isEdited(withStubs, LedgerGovernance.codeOf(withStubs)))
                .isFalse();
    }

    @Test
    void noCodeRunsBeforeTheDecisionEvenWithConsent() {
        Ledger ledger = fees.open(new CodePolicy(List.of(FIRST), Optional.empty(), Set.of(), true, fees::load));
        var opened = ledger.governance().release(ledger.account(OWN), fee(2, 5)).join();
        ledger.governance().preview(opened.proposal(), Locale.ENGLISH).join();
        assertThat(sell()).isEqualTo(1);
        assertThat(fees.loaded).containsExactly(ofGenesis);

        fees.call(SECOND, new GovernanceContract.Approve(id(OWN), opened.id()));

        fees.awaitVersion(2);
        assertThat(sell()).isEqualTo(5);
        assertThat(fees.loaded).containsExactly(ofGenesis, second.hash());
    }

    @Test
    void theApprovalOfTheOwnGovernorIsConsent() {
        fees.open();
        fees.decide(SECOND, OWN, fees.upload(SECOND, second));

        fees.awaitVersion(2);
    }

    @Test
    void anApprovalThatWasTakenBackIsNoConsent() {
        Ledger ledger = fees.open();
        Proposal later = ledger.governance().proposal(fees.upload(SECOND, second));
        long height = ledger.head().height() + 5;
        Hash proposal = fees.call(SECOND, new GovernanceContract.Propose(later.from(height)));
        fees.call(OWN, new GovernanceContract.Approve(id(SECOND), proposal));
        fees.call(OWN, new GovernanceContract.Retract(id(SECOND), proposal));
        while (ledger.head().height() < height) {
            sell();
        }
        fees.call(THIRD, new GovernanceContract.Approve(id(SECOND), proposal));

        fees.awaitWarning();
    }

    @Test
    void anOutvotedOperatorIsToldAndItsAcceptanceOutlastsARestart() {
        Ledger ledger = fees.open();
        fees.outvote(second);
        assertThat(fees.awaitWarning().describe())
                .contains(
                        "Version 2 of fee",
                        "stops executing blocks",
                        second.hash().toHex(),
                        "acceptCode");
        assertThat(fees.loaded).containsExactly(ofGenesis);

        ledger.governance().acceptCode(second.hash()).join();
        fees.open();

        fees.awaitVersion(2);
        assertThat(sell()).isEqualTo(5);
    }

    @Test
    void theOthersCannotForgeConsentByGivingTheNameToAnotherAccount() {
        Ledger ledger = fees.open();
        fees.decide(SECOND, THIRD, new Change.ReplaceGovernor(id(OWN), FeeLedger.governor("alone", USER)));
        until(() -> ledger.config().epoch() == 1);
        fees.open();
        fees.decide(USER, SECOND, fees.upload(USER, second));

        fees.awaitWarning();
    }

    @Test
    void aGovernorThatTheOperatorNamesTakesThePlaceOfTheDefault() {
        fees.open(new CodePolicy(List.of(FIRST), Optional.of(id(THIRD)), Set.of(), false));
        fees.outvote(second);
        fees.awaitVersion(2);

        fees.decide(OWN, SECOND, fees.upload(OWN, code(3, 7)));
        assertThat(fees.awaitWarning().details()).containsEntry("version", "3");
    }

    @Test
    void theHostsCopyIsConsentToExactlyItsCodeAlsoOnceItIsReplaced() {
        fees.open(fees.policy(fee(2, 6)));
        fees.outvote(second);
        fees.awaitWarning();

        fees.open(fees.policy(fee(2, 5)));
        fees.awaitVersion(2);

        fees.open(fees.policy(fee(3, 7)));
        assertThat(sell()).isEqualTo(5);
    }

    @Test
    void aNodeWithoutConsentStopsServesReadsAndResumesWithoutARestart() throws Exception {
        Ledger running = fees.open();
        sell();
        Release release = fees.outvote(second);
        running.account(VALIDATOR)
                .callForOutcome(new RegistryContract.Announce(release, true)); // in place of a quorum of others
        until(() -> running.health().isBlockedBy(Health.Cause.AWAITING_CONSENT));
        assertThat(running.query(new Fee.Total()).join()).isEqualTo(1);

        Ledger ledger = fees.reopenStopped();
        assertThat(ledger.health().describe()).contains(second.hash().toHex());
        assertThat(ledger.query(new Fee.Total()).join()).isEqualTo(1);
        assertThat(fees.loaded).containsOnly(ofGenesis);

        Hash hash = second.hash();
        ledger.governance().acceptCode(hash).get();
        assertThat(sell()).isEqualTo(5);
    }

    @Test
    void queriesAreServedWhileAStoppedNodeResumes() {
        Ledger ledger = fees.open();
        sell();
        ledger.account(VALIDATOR).callForOutcome(new RegistryContract.Announce(fees.outvote(second), true));
        until(() -> ledger.health().isBlockedBy(Health.Cause.AWAITING_CONSENT));

        CompletableFuture<Void> resumed = ledger.governance().acceptCode(second.hash());

        do {
            assertThat(ledger.query(new Fee.Total()).join()).isEqualTo(1);
        } while (!resumed.isDone());
        assertThat(sell()).isEqualTo(5);
    }

    private GovernanceContract.Approve lateApproval(Ledger ledger) {
        return new GovernanceContract.Approve(
                id(SECOND),
                ledger.query(new RegistryContract.ProposalOfCode(second.hash()))
                        .join()
                        .orElseThrow());
    }

    @Test
    void anApprovalIsConsentEvenIfTheProposalPassesAfterItsPreview() {
        Ledger ledger = fees.open();
        Hash proposal = fees.propose(SECOND, fees.upload(SECOND, second));
        var open = ledger.governance().status().join().orElseThrow().open().get(0);
        var seen = ledger.governance().preview(open.proposal(), Locale.ENGLISH).join();
        fees.call(THIRD, new GovernanceContract.Approve(id(SECOND), proposal));
        fees.awaitWarning();
        assertThatThrownBy(() -> fees.call(USER, lateApproval(ledger))).hasMessageContaining("Only governors");

        assertThat(ledger.governance().approve(ledger.account(OWN), open, seen).join())
                .isEmpty();

        fees.awaitVersion(2);
    }

    @Test
    void aStalledNodeResumesOnlyByAnAuthenticApprovalOfItsOwnGovernor() {
        Ledger ledger = fees.open();
        Release release = fees.outvote(second);
        var unused = ledger.account(VALIDATOR).callForOutcome(new RegistryContract.Announce(release, true));
        until(() -> ledger.health().isBlockedBy(Health.Cause.AWAITING_CONSENT));
        GovernanceContract.Approve approval = lateApproval(ledger);
        SignedTransaction ofAnotherProposal = sign(ledger, OWN, new GovernanceContract.Approve(id(SECOND), Hash.ZERO));
        Transaction body = sign(ledger, OWN, approval).body();

        for (SignedTransaction noConsent : List.of(
                ofAnotherProposal,
                sign(ledger, THIRD, approval),
                TransactionCodec.sign(body, List.of(THIRD)),
                new SignedTransaction(body, ofAnotherProposal.signatures()))) {
            assertThat(ledger.relayForOutcome(noConsent, "client").join().refusal())
                    .isPresent();
            assertThat(ledger.health().reason()).map(Health.Finding::cause).contains(Health.Cause.AWAITING_CONSENT);
        }

        fees.call(OWN, approval);
        assertThat(sell()).isEqualTo(5);
    }

    private static SignedTransaction sign(Ledger ledger, Signer key, GovernanceContract.Approve approval) {
        return ledger.account(key)
                .withValidity(Duration.ofMinutes(2))
                .signTransaction(
                        GovernanceContract.ID,
                        ledger.state().codec(approval.getClass()).encode(approval))
                .join();
    }

    @Test
    void aValidatorThatCanNoLongerLoadTheCodeSaysWhyAndTakesItsWordBack() {
        Ledger before = fees.open();
        fees.decide(OWN, SECOND, fees.upload(OWN, second).from(1_000));
        until(() -> carriers(before) == 1);

        Ledger after = fees.open(new CodePolicy(List.of(), Optional.empty(), Set.of(), false, code -> {
            if (code.equals(second)) {
                throw new IllegalArgumentException("a later check refuses it");
            }
            return fees.load(code);
        }));

        assertThat(fees.awaitFinding(Health.Cause.OTHER_VERSION).text())
                .contains("cannot be loaded here: a later check refuses it");
        until(() -> carriers(after) == 0);
    }

    private static int carriers(Ledger ledger) {
        return ledger.query(new RegistryContract.ProgressOf("fee"))
                .join()
                .carriers()
                .size();
    }

    @Test
    void loadersOfReplacedVersionsAreDroppedAndCloseFreesTheRest() {
        Ledger ledger = fees.open();
        fees.release(second);
        fees.release(code(3, 7));
        assertThat(sell()).isEqualTo(7);
        until(() -> reachableLoaders() == 1);

        ledger.close();
        until(() -> reachableLoaders() == 0);
        assertThat(ledger.health().state()).isEqualTo(Health.State.CLOSED);
    }

    @Test
    void closeFreesTheCodeThatTheLastBlockRan() {
        Ledger ledger = fees.open();
        assertThat(sell()).isEqualTo(1);

        ledger.close();

        until(() -> reachableLoaders() == 0);
        assertThat(ledger.health().state()).isEqualTo(Health.State.CLOSED);
    }

    private long reachableLoaders() {
        System.gc();
        return fees.loaders.stream().filter(loader -> loader.get() != null).count();
    }

    @Test
    void anOlderCopySkipsNewEventsAndTellsNewReasonsInTheLedgersWords() {
        Ledger ledger = fees.open();
        fees.release(LedgerGovernance.codeOf(new LimitedFee()));

        assertThat(ledger.account(USER).callForOutcome(new Fee.Sell(100)).join().events())
                .containsExactly(new Fee.Paid(100, 0));
        assertThatThrownBy(() -> fees.call(USER, new Fee.Sell(501)))
                .isInstanceOf(RevertedException.class)
                .hasMessageContaining("At most 500 cents.");
    }

    @Test
    void aGenesisWithoutClassesHasTheSameChainIdAndRunsNoNode() throws MalformedException {
        Genesis genesis = fees.solo.genesis();
        assertThat(GenesisJson.parse(GenesisJson.print(genesis))).isEqualTo(genesis);
        assertThat(GenesisCodec.decode(GenesisCodec.encode(genesis))).isEqualTo(genesis.withoutClasses());
        assertThat(GenesisCodec.chainId(genesis.withoutClasses())).isEqualTo(GenesisCodec.chainId(genesis));
        assertThatThrownBy(() -> GenesisJson.parse(GenesisJson.print(genesis)
                        .replace(ofGenesis.toHex(), second.hash().toHex())))
                .hasMessageContaining("the code of fee has the hash " + ofGenesis);

        assertThatThrownBy(fees.solo.listed(genesis.withoutClasses().contracts())::open)
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("a node needs the full genesis file");
    }

    @Test
    void twoSettingsGiveTwoChains() {
        assertThat(GenesisCodec.chainId(new SoloLedger().code(code(1, 1)).genesis()))
                .isNotEqualTo(
                        GenesisCodec.chainId(new SoloLedger().code(code(1, 999)).genesis()));
    }

    @Test
    void aNodeRestoredWithoutItsWatermarkDirectoryMustAcceptCodeAgain(@TempDir Path directory) {
        Ledger before = fees.open();
        fees.outvote(second);
        before.governance().acceptCode(second.hash()).join();
        fees.awaitVersion(2);
        restore(before, directory);

        Ledger restored = fees.reopenStopped();
        until(() -> restored.health().isBlockedBy(Health.Cause.AWAITING_CONSENT));
        assertThat(restored.health().describe()).contains(second.hash().toHex(), "acceptCode");
        assertThat(fees.loaded).doesNotContain(second.hash());

        restored.governance().acceptCode(second.hash()).join();
        assertThat(sell()).isEqualTo(5);
    }

    @Test
    void theApprovalOfTheOwnGovernorOutlastsARestore(@TempDir Path directory) {
        Ledger before = fees.open();
        fees.release(second);
        restore(before, directory);

        fees.open();
        assertThat(sell()).isEqualTo(5);
    }

    private void restore(Ledger ledger, Path directory) {
        Path backup = directory.resolve("backup");
        ledger.operations().backup(backup).join();
        fees.close();
        InMemoryStorage storage = new InMemoryStorage();
        LedgerStores.restore(backup, storage, fees.solo.genesis(), new SequencerEngine());
        fees.solo.storage(storage);
        fees.loaded.clear();
    }
}
