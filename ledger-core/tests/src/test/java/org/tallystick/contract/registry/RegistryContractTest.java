package org.tallystick.contract.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.GovernedHarnessFixture;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.registry.RegistryContract.AllVersions;
import org.tallystick.contract.registry.RegistryContract.Announce;
import org.tallystick.contract.registry.RegistryContract.CancelRelease;
import org.tallystick.contract.registry.RegistryContract.Cancelled;
import org.tallystick.contract.registry.RegistryContract.NotNewer;
import org.tallystick.contract.registry.RegistryContract.PartOfProtocol;
import org.tallystick.contract.registry.RegistryContract.Progress;
import org.tallystick.contract.registry.RegistryContract.ProgressOf;
import org.tallystick.contract.registry.RegistryContract.RegistryFull;
import org.tallystick.contract.registry.RegistryContract.ReleaseUnderWay;
import org.tallystick.contract.registry.RegistryContract.Released;
import org.tallystick.contract.registry.RegistryContract.UnknownRelease;
import org.tallystick.contract.registry.RegistryContract.WrongSender;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;

/** In an open network, where every announcement enters a block. */
class RegistryContractTest extends GovernedHarnessFixture {
    private static final RegistryContract REGISTRY = new RegistryContract();
    private static final long FAR_AHEAD = 1_000;
    private static final int MAX_COMING = 16;
    private static final Release NOTES = release("notes", 1);

    private final AccountId assen = account("assen votes");
    private final AccountId breda = account("breda votes");

    RegistryContractTest() {
        super(genesisBuilder("assen", "breda", "cuijk", "ede").openNetwork().contract(TokenContract.ID, 1), REGISTRY);
    }

    /** The registry does not look into classes. */
    private static ContractCode code(String name, int version) {
        return new ContractCode(
                new ContractId(name),
                version,
                Bytes.EMPTY,
                "Main",
                Bytes.EMPTY,
                new TreeMap<>(Map.of("Main", Bytes.EMPTY)));
    }

    private static Release release(String name, int version) {
        return Release.of(code(name, version)).from(FAR_AHEAD);
    }

    private void uploadAndRelease(String name, int version) throws ContractRevert {
        ContractCode code = code(name, version);
        Bytes encoded = code.encode();
        AccountId governor = account("council");
        harness.call(governor, new RegistryContract.UploadPart(code.hash(), encoded.size(), 0, encoded));
        decide(release(name, version));
    }

    private Progress progress() throws ContractRevert {
        return harness.query(new ProgressOf(NOTES.name()));
    }

    private StateReader state() {
        Map<Bytes, Bytes> entries = harness.state();
        return key -> Optional.ofNullable(entries.get(key));
    }

    @Test
    void onlyTheGovernorsReleaseAndCancel() throws ContractRevert {
        assertReverts(new WrongSender(), assen, NOTES);

        uploadAndRelease("notes", 1);

        assertThat(harness.events()).contains(new Released(NOTES));
        assertReverts(new WrongSender(), assen, new CancelRelease(NOTES.name()));
        assertThat(harness.query(new AllVersions()).coming()).containsExactly(NOTES);
    }

    @Test
    void aReleaseIsNewerThanTheActiveVersionAndWaitsForItsPredecessor() throws ContractRevert {
        assertReverts(new NotNewer(1), () -> decide(Release.builtIn(TokenContract.ID)));

        uploadAndRelease("notes", 2);

        assertReverts(new ReleaseUnderWay(2), () -> uploadAndRelease("notes", 3));
        assertThat(harness.query(new AllVersions()).versionOf("notes")).isZero();
    }

    @Test
    void theProtocolIsReleasedLikeAContract() throws ContractRevert {
        int activeVersion = genesis.parameters().protocol();
        Release next = Release.protocol(activeVersion + 1, FAR_AHEAD);
        assertReverts(new NotNewer(activeVersion), () -> decide(Release.protocol(activeVersion, FAR_AHEAD)));

        decide(next);

        assertThat(harness.query(new AllVersions()).coming()).containsExactly(next);
    }

    @Test
    void aContractWhoseStateNodesReadIsAtMostAddedAndNeverReplaced() throws ContractRevert {
        assertReverts(new PartOfProtocol("members"), () -> decide(Release.builtIn(Genesis.MEMBERS_CONTRACT)));
        assertReverts(
                new PartOfProtocol("attachments"), () -> decide(new Release("attachments", 2, Optional.empty(), 0)));
        assertReverts(new PartOfProtocol("attachments"), () -> uploadAndRelease("attachments", 1));
        assertReverts(new PartOfProtocol("batch"), () -> uploadAndRelease("batch", 2));

        Release attachments = Release.builtIn(new ContractId("attachments"));
        decide(attachments);

        assertThat(harness.events()).contains(new Released(attachments));
    }

    @Test
    void aLimitedNumberOfVersionsCanBeComing() throws ContractRevert {
        for (int number = 0; number < MAX_COMING; number++) {
            uploadAndRelease("contract" + number, 1);
        }

        assertReverts(new RegistryFull(), () -> decide(NOTES));
    }

    @Test
    void aCancelledReleaseLeavesNoAnnouncementAndNoCode() throws ContractRevert {
        Map<Bytes, Bytes> before = harness.state();
        assertReverts(new UnknownRelease(NOTES.name()), () -> decide(new CancelRelease(NOTES.name())));
        uploadAndRelease("notes", 1);
        harness.call(assen, new Announce(NOTES, true));

        decide(new CancelRelease(NOTES.name()));

        assertThat(harness.events()).contains(new Cancelled(NOTES));
        int notesOfReleaseAndCancellation = 2;
        int rowOfProposal = 1;
        assertThat(harness.state())
                .containsAllEntriesOf(before)
                .hasSize(before.size() + notesOfReleaseAndCancellation + rowOfProposal);
    }

    @Test
    void onlyAVotingKeyAnnouncesAndOnlyExactlyWhatWasReleased() throws ContractRevert {
        uploadAndRelease("notes", 1);

        assertReverts(new WrongSender(), account("assen"), new Announce(NOTES, true));
        assertReverts(new UnknownRelease(NOTES.name()), assen, new Announce(release(NOTES.name(), 2), true));
    }

    @Test
    void aGracePeriodEndsOnceAndNotEarly() throws ContractRevert {
        uploadAndRelease("notes", 1);
        RegistryContract.EndGracePeriod end = new RegistryContract.EndGracePeriod(NOTES);
        assertReverts(new RegistryContract.InGracePeriod("notes"), assen, end);

        harness.advance(Release.DEFAULT_GRACE_PERIOD);
        assertThat(isNews(end)).isTrue();
        harness.call(assen, end);

        assertThat(isNews(end)).isFalse();
    }

    @Test
    void eachValidatorCountsOnce() throws ContractRevert {
        uploadAndRelease("notes", 1);

        harness.call(assen, new Announce(NOTES, true));
        harness.call(assen, new Announce(NOTES, true));
        harness.call(breda, new Announce(NOTES, true));

        assertThat(progress().carriers()).containsExactly(key("assen votes"), key("breda votes"));
    }

    @Test
    void aValidatorTakesItsAnnouncementBackAndAtMostTwoWithdrawalsAreRecorded() throws ContractRevert {
        uploadAndRelease("notes", 1);
        harness.call(breda, new Announce(NOTES, false));

        for (int round = 0; round < 3; round++) {
            harness.call(assen, new Announce(NOTES, true));
            harness.call(assen, new Announce(NOTES, false));
        }

        assertThat(progress().carriers()).isEmpty();
        assertThat(progress().withdrawals()).containsExactly(key("assen votes"), key("assen votes"));
    }

    @Test
    void onlyAnAnnouncementThatChangesSomethingIsNews() throws ContractRevert {
        Announce announce = new Announce(NOTES, true);
        uploadAndRelease("notes", 1);
        assertThat(isNews(announce)).isTrue();

        harness.call(assen, announce);

        assertThat(isNews(announce)).isFalse();
        assertThat(RegistryState.changesProgress(
                        RegistryState.pendingReleases(state()), key("assen votes"), Bytes.utf8("no call")))
                .isFalse();
    }

    private boolean isNews(Call<?> ofAssen) {
        return RegistryState.changesProgress(
                RegistryState.pendingReleases(state()),
                key("assen votes"),
                REGISTRY.codec().encode(ofAssen));
    }
}
