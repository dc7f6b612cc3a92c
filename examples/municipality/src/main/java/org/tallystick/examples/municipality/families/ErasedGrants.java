package org.tallystick.examples.municipality.families;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Step;
import org.tallystick.contract.Call;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.model.Hash;

/**
 * Markers that remain after a family's erasure until a scheme ends, to prevent a second entitlement.
 *
 * @param marks one keyed hash of scheme and BSN per beneficiary. No entitlement can be derived from it.
 */
public record ErasedGrants(Scheme scheme, List<Hash> marks) {
    private static final Index<ErasedGrants> BY_SCHEME =
            Index.of(ErasedGrants.class, "scheme", erased -> List.of(erased.scheme()));

    /** Guarded, so the service key alone cannot add or remove a mark. */
    static final Kind<ErasedGrants> KIND = Kind.of(ErasedGrants.class).guarded().with(BY_SCHEME);

    /** Longer than an order can be pending, so that the retention period never ends in the past. */
    private static final Duration MARGIN = Duration.ofDays(30);

    static ErasedGrants of(Town town, Scheme scheme, List<Member> members) {
        return new ErasedGrants(
                scheme,
                members.stream().map(member -> mark(town, member.bsn(), scheme)).toList());
    }

    static Hash mark(Town town, String bsn, Scheme scheme) {
        return town.kit().secret("erased grant " + bsn + " " + scheme.name());
    }

    static Set<Hash> marksIn(Town town, Scheme scheme) {
        return allIn(town, scheme).stream()
                .flatMap(version -> version.value().marks().stream())
                .collect(Collectors.toSet());
    }

    private static List<Version<ErasedGrants>> allIn(Town town, Scheme scheme) {
        return Versions.collectPages(after -> town.dossiers().lookup(BY_SCHEME, scheme, after, Dossiers.MAX_PAGE));
    }

    /** Returns the call that makes the custodians erase a version automatically, soon after its scheme ends. */
    static Call<?> keepUntil(Version<ErasedGrants> version, Instant endOfScheme) {
        return new KeepUntil(version.commitment(), endOfScheme.plus(MARGIN));
    }

    /** Returns the steps that retain all of a scheme's marks when its end date changes. */
    public static List<Step> extension(Town town, Scheme scheme, Instant endOfScheme) {
        return allIn(town, scheme).stream()
                .map(version -> Step.of(keepUntil(version, endOfScheme)))
                .toList();
    }
}
