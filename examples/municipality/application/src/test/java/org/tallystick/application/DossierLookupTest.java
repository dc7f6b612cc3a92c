package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Club.Locker;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;

/** Dossiers that get a new version after the index has named them, and before they are read. */
@Tag("slow")
class DossierLookupTest {
    private static final List<Integer> NUMBERS = List.of(1, 2, 3);
    private static final Club CLUB = new Club((order, clerk) -> {});

    private static KitFixture fixture;
    private static List<Version<Locker>> lockers;

    @BeforeAll
    static void open(@TempDir Path directory) {
        fixture = new KitFixture(directory, () -> CLUB, "club").open(UnaryOperator.identity());
        CLUB.asTask((kit, clerk) -> lockers = NUMBERS.stream()
                .map(number -> clerk.file(Edit.create(new Locker(number, "hall", "none"))))
                .toList());
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @Test
    void aLookupMissesNone() {
        assertFinds(3, "hall", dossiers -> dossiers.lookup(Club.BY_ROOM, "hall"));
        assertFinds(3, "hall", dossiers -> dossiers.lookupAll(Club.BY_DOOR, NUMBERS));
    }

    @Test
    void aPageMissesNone() {
        assertFinds(3, "hall", dossiers -> dossiers.all(Locker.class, 0, 10).versions());
        assertFinds(3, "hall", dossiers -> dossiers.newest(Locker.class, 0, 10).versions());
    }

    @Test
    void aSearchMissesNone() {
        assertFinds(3, "hall", dossiers -> dossiers.search(Locker.class, "hall", 10));
    }

    @Test
    void oneThatHasLostTheValueIsLeftOut() {
        assertFinds(1, "attic", dossiers -> dossiers.lookup(Club.BY_ROOM, "hall"));
    }

    /** Moves all lockers from the hall to a room right after a query has read its first result. */
    private static void assertFinds(int count, String room, Function<Dossiers, List<Version<Locker>>> query) {
        CLUB.asTask((kit, clerk) -> {
            revise(clerk, "hall");
            assertThat(query.apply(kit.dossiers())).hasSize(3); // so the index has caught up

            Locker.AT_NEXT_READ.set(() -> revise(clerk, room));
            List<Version<Locker>> found = query.apply(kit.dossiers());

            assertThat(lockers).noneMatch(found.get(0)::equals);
            assertThat(found).extracting(Version::id).doesNotHaveDuplicates().hasSize(count);
            assertThat(found).allMatch(locker -> locker.value().room().equals("hall"));
        });
    }

    private static void revise(Clerk clerk, String room) {
        lockers = lockers.stream()
                .map(old -> clerk.file(old.revise(new Locker(old.value().number(), room, "after " + old.number()))))
                .toList();
    }
}
