package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.projection.SqlProjection;

/** An application at a node that does not have all blocks. */
@Tag("slow")
class SkippedEventsTest {
    private static final String WARNING = "tables lack the events";

    @Test
    void anAuditorThatStartsWithASnapshotIsWarned(@TempDir Path directory) throws IOException {
        try (KitFixture fixture =
                new KitFixture(directory.resolve("club"), () -> new Club((order, clerk) -> {}), "club", "auditor")) {
            fixture.open(UnaryOperator.identity());
            assertThat(fixture.ledger(1).health().describe()).doesNotContain(WARNING);

            Ledger club = fixture.ledger(0);
            for (int i = 0; club.head().height() < Retention.MIN_BLOCKS + 10; i++) {
                fixture.decide(List.of(new MembersContract.AdmitOrganisation("member-" + i)));
            }
            club.operations().prune(Retention.ofBlocks(Retention.MIN_BLOCKS)).join();
            Path node = fixture.stop(1);
            Files.move(node.resolve("store"), directory.resolve("lost"));
            Files.delete(node.resolve("store.witness"));
            fixture.withSnapshots()
                    .database(place -> SqlProjection.embedded(directory.resolve("empty database")))
                    .start(1);

            KitFixture.await(
                    "the backfill",
                    () -> fixture.ledger(1).chain().firstRetained()
                            == club.chain().firstRetained());
            KitFixture.await(
                    "the warning", () -> fixture.ledger(1).health().describe().contains(WARNING));
        }
    }
}
