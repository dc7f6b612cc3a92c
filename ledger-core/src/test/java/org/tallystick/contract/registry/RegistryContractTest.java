package org.tallystick.contract.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.GovernedBench;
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
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** In an open network, where every announcement enters a block. */
class RegistryContractTest extends GovernedBench {
    private static final RegistryContract REGISTRY = new RegistryContract();
    private static final Bytes SCHEMA = Bytes.utf8("{}");
    private static final long FAR_AHEAD = 1_000;
    private static final int MAX_COMING = 16;
    private static final Release NOTES = release("notes", 1);

    private final AccountId assen = account("assen votes");
    private final AccountId breda = account("breda votes");

    RegistryContractTest() {
        super(founding("assen", "breda", "cuijk", "ede").openNetwork().contract(TokenContract.ID, 1), REGISTRY);
    }

    private static Release release(String name, int version) {
        return new Release(name, version, Hash.ZERO, Sha256.hash(SCHEMA), FAR_AHEAD);
    }

    private Progress progress() throws ContractRevert {
        return bench.query(new ProgressOf(NOTES.name()));
    }

    private StateReader state() {
        Map<Bytes, Bytes> entries = bench.state();
        return key -> Optional.ofNullable(entries.get(key));
    }

    @Test
    void onlyTheGovernorsReleaseAndCancel() throws ContractRevert {
        assertReverts(new WrongSender(), assen, NOTES);

        decide(NOTES);

        assertThat(bench.events()).contains(new Released(NOTES));
        assertReverts(new WrongSender(), assen, new CancelRelease(NOTES.name()));
        assertThat(bench.query(new AllVersions()).coming()).containsExactly(NOTES);
    }

    @Test
    void aReleaseIsNewerThanTheVersionInForceAndWaitsForTheOneBeforeIt() throws ContractRevert {
        assertReverts(new NotNewer(1), () -> decide(release("token", 1)));

        decide(release("token", 2));

        assertReverts(new ReleaseUnderWay(2), () -> decide(release("token", 3)));
        assertThat(bench.query(new AllVersions()).versionOf("token")).isEqualTo(1);
    }

    @Test
    void theProtocolIsReleasedLikeAContract() throws ContractRevert {
        int inForce = genesis.parameters().protocol();
        Release next = Release.protocol(inForce + 1, FAR_AHEAD);
        assertReverts(new NotNewer(inForce), () -> decide(Release.protocol(inForce, FAR_AHEAD)));

        decide(next);

        assertThat(bench.query(new AllVersions()).coming()).containsExactly(next);
    }

    @Test
    void aContractWhoseStateNodesReadIsAtMostAddedAndNeverReplaced() throws ContractRevert {
        assertReverts(new PartOfProtocol("members"), () -> decide(release("members", 1)));
        assertReverts(new PartOfProtocol("attachments"), () -> decide(release("attachments", 2)));

        decide(release("attachments", 1));

        assertThat(bench.events()).contains(new Released(release("attachments", 1)));
    }

    @Test
    void aLimitedNumberOfVersionsCanBeComing() throws ContractRevert {
        decide(IntStream.range(0, MAX_COMING)
                .mapToObj(number -> release("contract" + number, 1))
                .toArray(Call<?>[]::new));

        assertReverts(new RegistryFull(), () -> decide(NOTES));
    }

    @Test
    void aCancelledReleaseLeavesNoAnnouncementAndNoSchema() throws ContractRevert {
        Map<Bytes, Bytes> before = bench.state();
        assertReverts(new UnknownRelease(NOTES.name()), () -> decide(new CancelRelease(NOTES.name())));
        decide(NOTES);
        bench.call(assen, new Announce(NOTES, true, SCHEMA));

        decide(new CancelRelease(NOTES.name()));

        assertThat(bench.events()).contains(new Cancelled(NOTES));
        assertThat(bench.state()).isEqualTo(before);
    }

    @Test
    void onlyAVotingKeyAnnouncesAndOnlyExactlyWhatWasReleased() throws ContractRevert {
        decide(NOTES);

        assertReverts(new WrongSender(), account("assen"), new Announce(NOTES, true, SCHEMA));
        assertReverts(new UnknownRelease(NOTES.name()), assen, new Announce(release(NOTES.name(), 2), true, SCHEMA));
    }

    @Test
    void eachValidatorCountsOnceAndOnlyTheReleasedSchemaIsKept() throws ContractRevert {
        decide(NOTES);

        bench.call(assen, new Announce(NOTES, true, Bytes.utf8("another schema")));
        assertThat(progress().hasSchema()).isFalse();
        bench.call(assen, new Announce(NOTES, true, SCHEMA));
        bench.call(breda, new Announce(NOTES, true, Bytes.EMPTY));

        assertThat(progress())
                .isEqualTo(new Progress(List.of(key("assen votes"), key("breda votes")), true, List.of()));
        assertThat(RegistryState.schema(state(), NOTES.name())).contains(SCHEMA);
    }

    @Test
    void aValidatorTakesItsAnnouncementBackAndAtMostTwoWithdrawalsAreRecorded() throws ContractRevert {
        decide(NOTES);
        bench.call(breda, new Announce(NOTES, false, Bytes.EMPTY));

        for (int round = 0; round < 3; round++) {
            bench.call(assen, new Announce(NOTES, true, Bytes.EMPTY));
            bench.call(assen, new Announce(NOTES, false, Bytes.EMPTY));
        }

        assertThat(progress().carriers()).isEmpty();
        assertThat(progress().withdrawals()).containsExactly(key("assen votes"), key("assen votes"));
    }

    @Test
    void aCarrierHasNewsOnlyWhileItCanSupplyTheMissingSchema() throws ContractRevert {
        Announce withSchema = new Announce(NOTES, true, SCHEMA);
        Announce without = new Announce(NOTES, true, Bytes.EMPTY);
        decide(NOTES);
        bench.call(assen, without);

        assertThat(isNews(without)).isFalse();
        assertThat(isNews(withSchema)).isTrue();
        bench.call(breda, withSchema);
        assertThat(isNews(withSchema)).isFalse();
        assertThat(RegistryState.isNews(state(), key("assen votes"), Bytes.utf8("no call")))
                .isFalse();
    }

    private boolean isNews(Announce ofAssen) {
        return RegistryState.isNews(
                state(), key("assen votes"), REGISTRY.codec().encode(ofAssen));
    }
}
