package org.tallystick.contracts.notary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contracts.notary.Notary.LaterVersions;
import org.tallystick.contracts.notary.Notary.NoEarlierVersion;
import org.tallystick.contracts.notary.Notary.Notarization;
import org.tallystick.contracts.notary.Notary.NotarizationOf;
import org.tallystick.contracts.notary.Notary.Notarize;
import org.tallystick.contracts.notary.Notary.NotarizeSigned;
import org.tallystick.contracts.notary.Notary.Notarized;
import org.tallystick.contracts.notary.Notary.Ownership;
import org.tallystick.contracts.notary.Notary.RecordedOtherwise;
import org.tallystick.contracts.notary.Notary.SignedRoot;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractBench;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

class NotaryTest {
    private static final Hash FIRST = root(1);
    private static final Hash SECOND = root(2);
    private static final Hash THIRD = root(3);

    private final ContractBench bench = new ContractBench(new Notary());
    private final AccountId owner = bench.account("owner");
    private final AccountId stranger = bench.account("stranger");
    private long number;

    private static Hash root(long value) {
        return Hash.ofWords(0, 0, 0, value);
    }

    private NotarizeSigned signed(AccountId signer, Hash root, Hash... follows) {
        Ownership ownership = new Ownership(
                root,
                List.of(follows).stream().findFirst(),
                ++number,
                bench.now().plusSeconds(600),
                Optional.empty());
        return new NotarizeSigned(bench.sign(signer, ownership));
    }

    private void assertReverts(NotarizeSigned call, Reason reason) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> bench.call(stranger, call))
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    @Test
    void aRootKeepsTheTimeAtWhichItWasFirstSeen() throws Exception {
        long height = bench.nextHeight();
        Instant time = bench.now();
        Notarization first = bench.call(owner, new Notarize(FIRST));
        assertThat(first).isEqualTo(new Notarization(time, height, 1, Optional.empty()));
        assertThat(bench.events()).containsExactly(new Notarized(FIRST, Optional.empty(), Optional.empty()));

        bench.advance(Duration.ofDays(1));

        assertThat(bench.call(stranger, new Notarize(FIRST))).isEqualTo(first);
        assertThat(bench.events()).isEmpty();
        assertThat(bench.query(new NotarizationOf(new SignedRoot(FIRST, Optional.empty()))))
                .contains(first);
        assertThat(bench.query(new NotarizationOf(new SignedRoot(FIRST, Optional.of(owner)))))
                .isEmpty();
    }

    @Test
    void aStrangerWhoSendsTheRootOrTheStatementFirstBlocksNothing() throws Exception {
        NotarizeSigned own = signed(owner, FIRST);
        bench.call(stranger, new Notarize(FIRST));
        bench.call(stranger, signed(stranger, FIRST));
        Notarization relayed = bench.call(stranger, own);

        assertThat(bench.call(owner, own)).isEqualTo(relayed);
        assertThat(bench.query(new NotarizationOf(new SignedRoot(FIRST, Optional.of(owner)))))
                .contains(relayed);
    }

    @Test
    void versionsAreCountedAndListed() throws Exception {
        bench.call(stranger, signed(owner, FIRST));
        bench.call(stranger, signed(owner, SECOND, FIRST));
        bench.call(stranger, signed(owner, root(4), FIRST));

        Notarization third = bench.call(stranger, signed(owner, THIRD, SECOND));

        assertThat(third.version()).isEqualTo(3);
        assertThat(third.follows()).contains(SECOND);
        assertThat(bench.query(new LaterVersions(FIRST, owner, Optional.empty())))
                .containsExactly(SECOND, root(4));
        assertThat(bench.query(new LaterVersions(FIRST, owner, Optional.of(SECOND))))
                .containsExactly(root(4));
        assertThat(bench.query(new LaterVersions(THIRD, owner, Optional.empty())))
                .isEmpty();
    }

    @Test
    void aStrangerCannotPoseAsTheNextVersion() throws Exception {
        bench.call(owner, signed(owner, FIRST));
        assertReverts(signed(stranger, SECOND, FIRST), new NoEarlierVersion());

        bench.call(stranger, signed(stranger, FIRST));
        bench.call(stranger, signed(stranger, SECOND, FIRST));

        assertThat(bench.query(new LaterVersions(FIRST, owner, Optional.empty())))
                .isEmpty();
    }

    @Test
    void anUnsignedOrUnknownRootHasNoLaterVersionAndNoRootFollowsItself() throws Exception {
        bench.call(owner, new Notarize(FIRST));

        assertReverts(signed(owner, SECOND, FIRST), new NoEarlierVersion());
        assertReverts(signed(owner, SECOND, THIRD), new NoEarlierVersion());
        assertReverts(signed(owner, SECOND, SECOND), new NoEarlierVersion());
    }

    @Test
    void theSignerCannotChangeTheHistoryOfAnEntry() throws Exception {
        bench.call(owner, signed(owner, FIRST));
        bench.call(owner, signed(owner, SECOND, FIRST));

        assertReverts(signed(owner, FIRST, SECOND), new RecordedOtherwise());
        assertReverts(signed(owner, SECOND), new RecordedOtherwise());
    }

    @Test
    void aStatementCountsOnlyWithTheSignatureOfItsSigner() {
        Signed<Ownership> own = signed(stranger, FIRST).signed();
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
