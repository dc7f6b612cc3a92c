package org.tallystick.contract.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract.Approve;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.treasury.Treasury;

/** Contract code from before protocol 3 replaces allowances as it did. Accounts and later code need the expected one. */
@Timeout(120)
@Tag("slow")
class AllowanceUpgradeTest {
    private static final Signer CHAIR = MockSigner.numbered(1);
    private static final AccountId OWNER = AccountCodec.idOf(CHAIR.publicKey());
    private static final Hash EURO = TokenContract.assetId(OWNER, "EUR");
    private static final Instant FAR_FUTURE = Instant.parse("2999-01-01T00:00:00Z");
    private static final String OK = "OK";
    private static final String MISSING = "ExpectedAllowanceMissing";

    private Ledger ledger;
    private AccountClient chair;

    private void open(int protocol, boolean hasToken) {
        Governor governor = new Governor("chair", OWNER, MockSigner.numbered(2).publicKey());
        SoloLedger solo = new SoloLedger()
                .parameters(Parameters.DEFAULT.toBuilder().protocol(protocol).build())
                .governance(new Governance(List.of(governor), 1, 1))
                .contract(new GovernanceContract())
                .contract(new RegistryContract())
                .code(LedgerGovernance.codeOf(treasury(1)));
        if (!hasToken) {
            solo.listed(solo.genesis().contracts().stream()
                    .filter(listed -> !listed.id().equals(TokenContract.ID))
                    .toList());
        }
        ledger = solo.open();
        chair = ledger.account(CHAIR);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void oldCodeKeepsItsRulesUntilItsNextRelease() {
        open(2, true);
        issue();
        assertThat(List.of(direct(100, null), direct(90, null), nested(100, null)))
                .containsOnly(OK);

        raiseProtocol();

        assertThat(nested(50, null)).isEqualTo(OK);
        assertThat(nested(0, 100L)).isEqualTo("AllowanceChanged");
        assertThat(direct(50, null)).isEqualTo(MISSING);
        assertThat(outcomeOf(new TokenContract.TransferFrom(EURO, OWNER, OWNER, Amount.of(90))))
                .isEqualTo(OK);
        assertThat(direct(50, null)).isEqualTo(MISSING);

        releaseNextTreasury();

        assertThat(nested(40, null)).isEqualTo(MISSING);
        assertThat(List.of(nested(40, 50L), nested(0, null))).containsOnly(OK);
    }

    @Test
    void codeInAGenesisOfProtocol3IsNotOld() {
        open(3, true);
        issue();

        assertThat(List.of(nested(100, null), nested(50, null))).containsExactly(OK, MISSING);
    }

    @Test
    void codeReleasedAfterTheUpgradeIsNotOldEvenIfTheTokenContractComesLater() {
        open(2, false);
        raiseProtocol();
        releaseNextTreasury();
        decide(Release.builtIn(TokenContract.ID));
        awaitVersion(TokenContract.ID, 2);
        issue();

        assertThat(List.of(nested(100, null), nested(50, null))).containsExactly(OK, MISSING);
    }

    private static Treasury treasury(int version) {
        return new Treasury(new Treasury.Settings(version));
    }

    private void issue() {
        chair.call(new TokenContract.Issue("EUR", OWNER, Amount.of(1000))).join();
    }

    private void raiseProtocol() {
        decide(Release.protocol(3, 0));
        await().atMost(Duration.ofSeconds(40))
                .until(() -> ledger.config().parameters().protocol() == 3);
    }

    private void releaseNextTreasury() {
        Release release = ledger.governance()
                .upload(chair, LedgerGovernance.codeOf(treasury(2)))
                .join();
        ledger.governance().acceptCode(release.code().orElseThrow()).join();
        decide(release);
        awaitVersion(treasury(1).id(), 2);
    }

    private void decide(Release release) {
        chair.call(new GovernanceContract.Propose(ledger.governance().proposal(release.withGracePeriod(Duration.ZERO))))
                .join();
    }

    private void awaitVersion(ContractId contract, int version) {
        await().atMost(Duration.ofSeconds(40))
                .until(() ->
                        ledger.query(new RegistryContract.AllVersions()).join().versionOf(contract.name()) == version);
    }

    private static Approve approve(long amount, Long expected) {
        return new Approve(
                EURO,
                OWNER,
                Amount.of(amount),
                FAR_FUTURE,
                Optional.ofNullable(expected).map(Amount::of));
    }

    private String direct(long amount, Long expected) {
        return outcomeOf(approve(amount, expected));
    }

    private String nested(long amount, Long expected) {
        ContractCodec codec = treasury(1).codec();
        return outcomeOf(codec.id(), codec.encode(new Treasury.Allow(approve(amount, expected))));
    }

    private String outcomeOf(Call<?> call) {
        return outcomeOf(TokenContract.ID, ledger.state().codec(call.getClass()).encode(call));
    }

    private String outcomeOf(ContractId contract, Bytes call) {
        Outcome outcome =
                chair.callForOutcome(contract, call).join().receiptOrThrow().outcome();
        assertThat(outcome).isNotInstanceOf(Outcome.Failed.class);
        return outcome instanceof Outcome.Reverted reverted ? reverted.code() : OK;
    }
}
