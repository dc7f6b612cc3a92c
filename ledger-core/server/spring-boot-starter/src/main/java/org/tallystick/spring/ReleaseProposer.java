package org.tallystick.spring;

import java.util.HashSet;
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
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/**
 * Proposes or approves the release of an application's contracts on behalf of one governor. Not thread-safe.
 *
 * <p>Each step is derived from on-chain state, so restarts, replicas and other organisations with the same application converge
 * on one proposal. It approves only a proposal that immediately releases exactly its own code and does nothing else.
 */
final class ReleaseProposer {
    private final Ledger ledger;
    private final AccountClient governor;
    private final List<ContractCode> codes;

    /** Proposals this governor is known to have approved, so that a manually retracted approval is not submitted again. */
    private final Set<Hash> approved = new HashSet<>();

    ReleaseProposer(Ledger ledger, AccountClient governor, List<ContractCode> codes) {
        this.ledger = ledger;
        this.governor = governor;
        this.codes = codes;
    }

    /**
     * Proposes or approves the release of the versions that are newer than the ledger's. Blocks until that is final.
     *
     * @return whether the governors have decided on all of them
     * @throws RuntimeException if the release is blocked
     */
    boolean step() {
        Versions versions = ledger.query(new RegistryContract.AllVersions()).join();
        List<ContractCode> newer =
                codes.stream().filter(code -> isNewer(code, versions)).toList();
        if (newer.isEmpty()) {
            return true;
        }
        GovernanceStatus status = ledger.governance().status().join().orElseThrow();
        if (status.governance().find(governor.id()).isEmpty()) {
            throw new IllegalStateException("the account " + governor.id() + " is not a governor");
        }
        List<OpenProposal> alive = status.open().stream()
                .filter(open -> open.proposal().isValidAt(ledger.config().epoch(), ledger.now()))
                .toList();
        Set<Release> wanted = newer.stream().map(Release::of).collect(Collectors.toSet());
        List<OpenProposal> matching = alive.stream()
                .filter(open -> releasesOf(open).map(Set::copyOf).equals(Optional.of(wanted)))
                .filter(open -> open.proposal().calls().size() == wanted.size())
                .filter(open -> open.proposal().atHeight() == 0)
                .toList();
        if (!matching.isEmpty()) {
            approveOne(matching);
        } else if (!approved.isEmpty()) {
            throw new IllegalStateException("its proposal is no longer open; a restart proposes it again");
        } else {
            requireNoOtherOwnProposal(alive, versions);
            approved.add(ledger.governance().release(governor, newer).join().id());
        }
        return false;
    }

    private static boolean isNewer(ContractCode code, Versions versions) {
        String name = code.id().name();
        return code.version() > versions.versionOf(name)
                && versions.coming().stream()
                        .noneMatch(release -> release.name().equals(name) && release.version() >= code.version());
    }

    /** Organisations that start concurrently each create a proposal. All of them then pick the first in the ledger's list. */
    private void approveOne(List<OpenProposal> matching) {
        if (matching.stream().anyMatch(open -> open.objections().contains(governor.id()))) {
            throw new IllegalStateException("this organisation's governor opposes it");
        }
        OpenProposal first = matching.get(0);
        if (!first.approvals().contains(governor.id()) && !approved.contains(first.id())) {
            governor.call(new GovernanceContract.Approve(first.proposer(), first.id()))
                    .join()
                    .resultOrThrow();
        }
        approved.add(first.id());
    }

    /** A new proposal would replace the governor's open one, which may have been created manually or by a newer replica. */
    private void requireNoOtherOwnProposal(List<OpenProposal> alive, Versions versions) {
        for (OpenProposal open : alive) {
            boolean isOutdated = releasesOf(open)
                    .filter(releases -> releases.stream().allMatch(release -> isOutdated(release, versions)))
                    .isPresent();
            if (open.proposer().equals(governor.id()) && !isOutdated) {
                throw new IllegalStateException("it would replace this governor's open proposal " + open.id());
            }
        }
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
