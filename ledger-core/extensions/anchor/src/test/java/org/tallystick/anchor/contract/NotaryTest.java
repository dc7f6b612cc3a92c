package org.tallystick.anchor.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.contract.Notary.LaterVersions;
import org.tallystick.anchor.contract.Notary.NoEarlierVersion;
import org.tallystick.anchor.contract.Notary.Notarization;
import org.tallystick.anchor.contract.Notary.NotarizationOf;
import org.tallystick.anchor.contract.Notary.Notarize;
import org.tallystick.anchor.contract.Notary.NotarizeSigned;
import org.tallystick.anchor.contract.Notary.Notarized;
import org.tallystick.anchor.contract.Notary.Ownership;
import org.tallystick.anchor.contract.Notary.RecordedOtherwise;
import org.tallystick.anchor.contract.Notary.SignedRoot;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

@Tag("slow")
class NotaryTest {
    private static final Hash FIRST = root(1);
    private static final Hash SECOND = root(2);
    private static final Hash THIRD = root(3);

    private final ContractTestHarness harness = new ContractTestHarness(new Notary());
    private final AccountId owner = harness.account("owner");
    private final AccountId attacker = harness.account("stranger");
    private long number;

    private static Hash root(long value) {
        return Hash.ofWords(0, 0, 0, value);
    }

    private NotarizeSigned signed(AccountId signer, Hash root, Hash... follows) {
        Ownership ownership = new Ownership(
                root,
                List.of(follows).stream().findFirst(),
                ++number,
                harness.now().plusSeconds(600),
                Optional.empty());
        return new NotarizeSigned(harness.sign(signer, ownership));
    }

    private void assertReverts(NotarizeSigned call, Reason reason) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(attacker, call))
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    @Test
    void aRootKeepsTheTimeAtWhichItWasFirstSeen() throws Exception {
        long height = harness.nextHeight();
        Instant time = harness.now();
        Notarization first = harness.call(owner, new Notarize(FIRST));
        assertThat(first).isEqualTo(new Notarization(time, height, 1, Optional.empty()));
        assertThat(harness.events()).containsExactly(new Notarized(FIRST, Optional.empty(), Optional.empty()));

        harness.advance(Duration.ofDays(1));

        assertThat(harness.call(attacker, new Notarize(FIRST))).isEqualTo(first);
        assertThat(harness.events()).isEmpty();
        assertThat(harness.query(new NotarizationOf(new SignedRoot(FIRST, Optional.empty()))))
                .contains(first);
        assertThat(harness.query(new NotarizationOf(new SignedRoot(FIRST, Optional.of(owner)))))
                .isEmpty();
    }

    @Test
    void frontRunningTheRootOrTheStatementBlocksNothing() throws Exception {
        NotarizeSigned own = signed(owner, FIRST);
        harness.call(attacker, new Notarize(FIRST));
        harness.call(attacker, signed(attacker, FIRST));
        Notarization relayed = harness.call(attacker, own);

        assertThat(harness.call(owner, own)).isEqualTo(relayed);
        assertThat(harness.query(new NotarizationOf(new SignedRoot(FIRST, Optional.of(owner)))))
                .contains(relayed);
    }

    @Test
    void versionsAreCountedAndListed() throws Exception {
        harness.call(attacker, signed(owner, FIRST));
        harness.call(attacker, signed(owner, SECOND, FIRST));
        harness.call(attacker, signed(owner, root(4), FIRST));

        Notarization third = harness.call(attacker, signed(owner, THIRD, SECOND));

        assertThat(third.version()).isEqualTo(3);
        assertThat(third.follows()).contains(SECOND);
        assertThat(harness.query(new LaterVersions(FIRST, owner, Optional.empty())))
                .containsExactly(SECOND, root(4));
        assertThat(harness.query(new LaterVersions(FIRST, owner, Optional.of(SECOND))))
                .containsExactly(root(4));
        assertThat(harness.query(new LaterVersions(THIRD, owner, Optional.empty())))
                .isEmpty();
    }

    @Test
    void anAttackerCannotPoseAsTheNextVersion() throws Exception {
        harness.call(owner, signed(owner, FIRST));
        assertReverts(signed(attacker, SECOND, FIRST), new NoEarlierVersion());

        harness.call(attacker, signed(attacker, FIRST));
        harness.call(attacker, signed(attacker, SECOND, FIRST));

        assertThat(harness.query(new LaterVersions(FIRST, owner, Optional.empty())))
                .isEmpty();
    }

    @Test
    void anUnsignedOrUnknownRootHasNoLaterVersionAndNoRootFollowsItself() throws Exception {
        harness.call(owner, new Notarize(FIRST));

        assertReverts(signed(owner, SECOND, FIRST), new NoEarlierVersion());
        assertReverts(signed(owner, SECOND, THIRD), new NoEarlierVersion());
        assertReverts(signed(owner, SECOND, SECOND), new NoEarlierVersion());
    }

    @Test
    void theSignerCannotChangeTheHistoryOfAnEntry() throws Exception {
        harness.call(owner, signed(owner, FIRST));
        harness.call(owner, signed(owner, SECOND, FIRST));

        assertReverts(signed(owner, FIRST, SECOND), new RecordedOtherwise());
        assertReverts(signed(owner, SECOND), new RecordedOtherwise());
    }

    @Test
    void aStatementCountsOnlyWithTheSignatureOfItsSigner() {
        Signed<Ownership> own = signed(attacker, FIRST).signed();
        Signed<Ownership> posing = new Signed<>(own.ledger(), own.contract(), own.statement(), owner, own.signatures());

        assertReverts(new NotarizeSigned(posing), new StatementRejected(StatementRejected.Cause.FOREIGN_KEY));
    }

    @Test
    void peopleCanReadAllOfItInEnglishAndDutch() {
        SchemaWording.check(new Notary(), "en", "nl");
    }

    @Test
    void itsEncodingIsTheReleasedOne() throws Exception {
        ReleasedSchemas.check(new Notary(), Path.of("src/test/resources/schemas"));
    }
}
