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

/** What several parts ask about the versions of dossiers, and do with them. Methods block. */
public final class Versions {
    private Versions() {}

    /** The versions on all pages of a list, given the page after each position. Of a dossier that is revised meanwhile, the later. */
    public static <T> List<Version<T>> onEveryPage(LongFunction<Page<T>> pageAfter) {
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

    /** The order that made a version current. */
    public static Optional<Summary> adoptedBy(Town town, Version<?> version) {
        VersionId id = new VersionId(new DossierId(town.id().name(), version.id()), version.number());
        return town.kit()
                .query(new StatusOf(id))
                .flatMap(status -> status.stored().adoptedBy())
                .flatMap(town.kit().orders()::summary);
    }

    /** When the order that made a version current was approved, which can be weeks after its filing. Without one, its filing. */
    public static Instant countsSince(Town town, Version<?> version) {
        return adoptedBy(town, version)
                .flatMap(Summary::approver)
                .map(SignedBy::at)
                .orElse(version.at());
    }

    /** Ends the drafts that an order which has ended did not adopt, so that they neither show as waiting nor hold unique values. */
    public static void discardUnadopted(Content order, Clerk clerk) {
        if (order.summary().done() < order.summary().steps()) {
            Set<Adopt> adopted = Set.copyOf(order.carriedOut(Adopt.class));
            List<Discard> discards = order.calls(Adopt.class).stream()
                    .filter(call -> !adopted.contains(call))
                    .map(call -> new Discard(call.version()))
                    .toList();
            clerk.callEach(discards, NoDraft.class);
        }
    }
}
