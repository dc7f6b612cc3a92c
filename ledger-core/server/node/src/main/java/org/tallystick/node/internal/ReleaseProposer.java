package org.tallystick.node.internal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.ContractCode;

/**
 * Proposes or approves the release of an application's contracts on behalf of one governor. Not thread-safe.
 *
 * <p>It approves only a proposal that immediately releases exactly its own code and does nothing else.
 */
public final class ReleaseProposer {
    private final Ledger ledger;
    private final AccountClient governor;
    private final List<ContractCode> codes;
    private final ProposalSubmitter submitter;

    /** Creates a proposer for one version each of the given contracts. */
    public ReleaseProposer(Ledger ledger, AccountClient governor, List<ContractCode> codes) {
        this.ledger = ledger;
        this.governor = governor;
        this.codes = codes;
        this.submitter = new ProposalSubmitter(ledger, governor);
    }

    /**
     * Proposes or approves the release of the versions that are newer than the ledger's. Blocks until that is final.
     *
     * @return whether the governors have decided on all of them
     * @throws RuntimeException if the release is blocked
     */
    public boolean step() {
        Versions versions = ledger.query(new RegistryContract.AllVersions()).join();
        List<ContractCode> newer =
                codes.stream().filter(code -> isNewer(code, versions)).toList();
        if (newer.isEmpty()) {
            return true;
        }
        Set<Release> wanted = newer.stream().map(Release::of).collect(Collectors.toSet());
        submitter.vote(
                open -> releasesOf(open).map(Set::copyOf).equals(Optional.of(wanted))
                        && open.proposal().calls().size() == wanted.size(),
                open -> releasesOf(open)
                        .filter(releases -> releases.stream().allMatch(release -> isOutdated(release, versions)))
                        .isPresent(),
                () -> ledger.governance().release(governor, newer).join().id());
        return false;
    }

    private static boolean isNewer(ContractCode code, Versions versions) {
        String name = code.id().name();
        return code.version() > versions.versionOf(name)
                && versions.coming().stream()
                        .noneMatch(release -> release.name().equals(name) && release.version() >= code.version());
    }

    private boolean isOutdated(Release release, Versions versions) {
        return !release.isProtocol()
                && (release.version() <= versions.versionOf(release.name())
                        || codes.stream()
                                .anyMatch(code ->
                                        code.id().name().equals(release.name()) && code.version() > release.version()));
    }

    /** The calls of a proposal, if all of them are releases. */
    private Optional<List<Release>> releasesOf(OpenProposal open) {
        List<EncodedCall> calls = open.proposal().calls();
        List<Release> releases = calls.stream().flatMap(this::asRelease).toList();
        return releases.size() == calls.size() ? Optional.of(releases) : Optional.empty();
    }

    private Stream<Release> asRelease(EncodedCall encoded) {
        if (!encoded.contract().equals(RegistryContract.ID.name())) {
            return Stream.empty();
        }
        try {
            Call<?> call = ledger.state().codec(Release.class).call(encoded.call());
            return call instanceof Release release ? Stream.of(release) : Stream.empty();
        } catch (MalformedException e) {
            return Stream.empty();
        }
    }
}
