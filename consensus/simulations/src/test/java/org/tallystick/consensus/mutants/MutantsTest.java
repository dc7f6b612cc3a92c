package org.tallystick.consensus.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

/** Verifies that the simulator's checks can fail. {@code bench.sh mutants} searches for all seeded bugs, this test for a few. */
class MutantsTest {
    private static final List<String> QUICK = List.of(
            "a quorum of f + 1", "finalize after nullify", "notarize votes not in the journal", "no view timer");

    /** One that fits no more finds nothing, however many others there are: it follows the code with the change itself. */
    @Test
    void everySeededBugFitsTheCode() throws Exception {
        List<String> stale = new ArrayList<>();
        for (Mutant mutant : MutantHunt.all()) {
            try {
                mutant.sources(MutantHunt.enclosingCheckout());
            } catch (IllegalStateException e) {
                stale.add(e.getMessage());
            }
        }
        assertThat(stale).isEmpty();
        assertThat(MutantHunt.all()).hasSizeGreaterThanOrEqualTo(30).doesNotHaveDuplicates();
    }

    @Test
    @LongRun
    @Tag("slow")
    void explorationFindsSeededBugs() throws Exception {
        MutantHunt hunt = new MutantHunt(MutantHunt.enclosingCheckout(), 1, 60, Duration.ofDays(1), 1);
        for (String name : QUICK.subList(0, RunLength.of(1, QUICK.size()))) {
            assertThat(hunt.search(name).violation()).as(name).isPresent();
        }
    }

    @Test
    @Tag("slow")
    void wipedValidatorsThatCountThemselvesAreFoundToFork() throws Exception {
        MutantHunt hunt = new MutantHunt(MutantHunt.enclosingCheckout(), 1, 10, Duration.ofDays(1), 1);
        assertThat(hunt.search(EngineMutants.FIRST_START.get(0).name())
                        .violation()
                        .orElseThrow())
                .contains("SAFETY");
    }

    @Test
    @LongRun
    @Tag("slow")
    void randomScenariosFindStaleReadBarriers() throws Exception {
        MutantHunt hunt = new MutantHunt(MutantHunt.enclosingCheckout(), 1, 300, Duration.ofDays(1), 1);
        List<Mutant> mutants = EngineMutants.READ_BARRIER;
        for (Mutant mutant : mutants.subList(0, RunLength.of(1, mutants.size()))) {
            assertThat(hunt.search(mutant.name()).violation())
                    .as(mutant.name())
                    .hasValueSatisfying(violation -> assertThat(violation).contains("SAFETY: a read barrier"));
        }
    }

    @Test
    @LongRun
    void randomScenariosFindAHaltedSyncAndADestructiveSnapshot() throws Exception {
        assumeTrue(RunLength.isFull(), "each bug costs a compilation and about a hundred runs");
        MutantHunt hunt = new MutantHunt(MutantHunt.enclosingCheckout(), 1, 300, Duration.ofDays(1), 1);
        for (Mutant mutant : NodeMutants.SYNC) {
            assertThat(hunt.search(mutant.name()).violation()).as(mutant.name()).isPresent();
        }
    }

    @Test
    @LongRun
    void eachCheckOfAttachmentsFindsItsSeededBug() throws Exception {
        assumeTrue(RunLength.isFull(), "each bug costs a compilation and a cold run");
        MutantHunt hunt = new MutantHunt(MutantHunt.enclosingCheckout(), 1, 60, Duration.ofDays(1), 1);
        assertThat(hunt.search(AttachmentMutants.SERVES_AFTER_START.name())
                        .violation()
                        .orElseThrow())
                .contains("has served");
        assertThat(hunt.search(AttachmentMutants.CONFIRMS_EARLY.name())
                        .violation()
                        .orElseThrow())
                .contains("had a file or key");
        assertThat(hunt.search(AttachmentMutants.DESTROYS_LIVE_KEYS.name())
                        .violation()
                        .orElseThrow())
                .contains("is lost");
    }
}
