package org.tallystick.examples.municipality;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.tallystick.application.Clerk;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.Discard;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.NoDraft;
import org.tallystick.application.DossierContract.StatusOf;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.SignedBy;
import org.tallystick.application.Orders.Summary;

/** Utilities for dossier versions. Methods block. */
public final class Versions {
    private Versions() {}

    /** Collects all pages of a paginated list. If a dossier is revised meanwhile, returns its later version. */
    public static <T> List<Version<T>> collectPages(LongFunction<Page<T>> pageAfter) {
        Map<List<Object>, Version<T>> found = new LinkedHashMap<>();
        Optional<Long> next = Optional.of(0L);
        while (next.isPresent()) {
            Page<T> page = pageAfter.apply(next.get());
            for (Version<T> version : page.versions()) {
                found.put(List.of(version.id(), version.stage() == Stage.CURRENT ? 0 : version.number()), version);
            }
            next = page.next();
        }
        return List.copyOf(found.values());
    }

    /** Returns the order that adopted a version. */
    public static Optional<Summary> adoptedBy(Town town, Version<?> version) {
        VersionId id = new VersionId(new DossierId(town.id().name(), version.id()), version.number());
        return town.kit()
                .query(new StatusOf(id))
                .flatMap(status -> status.stored().adoptedBy())
                .flatMap(town.kit().orders()::summary);
    }

    /** Returns when the adopting order was approved, which can be weeks after filing; without an order, the filing time. */
    public static Instant effectiveSince(Town town, Version<?> version) {
        return adoptedBy(town, version)
                .flatMap(Summary::approver)
                .map(SignedBy::at)
                .orElse(version.at());
    }

    /** Discards the drafts that a finished order did not adopt, so that they neither appear pending nor reserve unique values. */
    public static void discardUnadopted(Content order, Clerk clerk) {
        if (order.summary().done() < order.summary().steps()) {
            Set<Adopt> adopted = Set.copyOf(order.executedCalls(Adopt.class));
            List<Discard> discards = order.calls(Adopt.class).stream()
                    .filter(call -> !adopted.contains(call))
                    .map(call -> new Discard(call.version()))
                    .toList();
            clerk.callEach(discards, NoDraft.class);
        }
    }
}
