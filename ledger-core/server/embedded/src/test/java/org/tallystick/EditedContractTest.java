package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.CounterBuilds.SOURCE;
import static org.tallystick.CounterBuilds.activeVersion;
import static org.tallystick.CounterBuilds.count;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.MemberCard;

/** What becomes of a contract that is edited between two starts. */
@Timeout(240)
@Tag("slow")
class EditedContractTest {
    private static final String INCOMPATIBLE = SOURCE.replace("\"total\"", "\"sum\"");

    @TempDir
    private Path temporary;

    private CounterBuilds builds;

    @BeforeEach
    void createBuilds() {
        builds = new CounterBuilds(temporary);
    }

    @AfterEach
    void closeBuilds() throws IOException {
        builds.close();
    }

    private Tallystick open(boolean development, Contract<?>... contracts) {
        return Tallystick.builder(temporary.resolve("ledger"))
                .development(development)
                .contracts(contracts)
                .open();
    }

    @Test
    void changedCodeUnderTheActiveVersionPreventsOpeningAndEachRemedyWorks() throws Exception {
        Contract<?> first = builds.counter(1, 100);
        open(false, first).close();

        Contract<?> edited = builds.counter(1, 200);
        assertThatThrownBy(() -> open(false, edited))
                .isInstanceOf(LedgerException.class)
                .hasMessageContainingAll(
                        "Counter differs from version 1",
                        "set its version to 2",
                        "ledger.release",
                        "development(true)",
                        "another compiler",
                        "leave it out");
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("tallystick"));

        try (Tallystick ledger = open(false)) {
            assertThat(activeVersion(ledger)).isEqualTo(1);
        }
        Contract<?> second = builds.counter(2, 200);
        try (Tallystick ledger = open(false, second)) {
            assertThat(count(ledger, second)).as("before the release").isEqualTo(100);
            ledger.release(second).join();
            assertThat(count(ledger, second)).isEqualTo(300);
        }
        Contract<?> third = builds.counter(2, 1_000);
        try (Tallystick ledger = open(true, third)) {
            assertThat(count(ledger, third)).isEqualTo(1_300);
        }
        open(false, third).close();
    }

    @Test
    void commentsAndEarlierVersionsDoNotPreventOpening() throws Exception {
        open(false, builds.counter(1, 1)).close();
        Contract<?> commented = builds.compile("// A comment moves the lines.\n" + SOURCE);
        try (Tallystick ledger = open(false, commented)) {
            ledger.release(builds.counter(2, 10)).join();
        }

        for (Contract<?> earlier : List.of(builds.counter(1, 1), commented)) {
            try (Tallystick ledger = open(false, earlier)) {
                assertThat(activeVersion(ledger)).isEqualTo(2);
            }
        }
    }

    @Test
    void anEditAfterDevelopmentModeHasNumberedTheVersionsPreventsOpening() throws Exception {
        open(true, builds.counter(1, 1)).close();
        open(true, builds.counter(1, 10)).close();

        Contract<?> edited = builds.counter(1, 100);
        assertThatThrownBy(() -> open(false, edited)).hasMessageContaining("set its version to 3");
        Contract<?> undone = builds.counter(1, 1);
        assertThatThrownBy(() -> open(false, undone))
                .hasMessageContaining("set its version to 3")
                .hasMessageNotContaining("u000a");
    }

    @Test
    void changedSettingsAndCodeThatFailsTheCheckPreventOpening() throws Exception {
        open(false, new Fee(new Fee.Settings(3)), builds.counter(1, 1)).close();

        assertThatThrownBy(() -> open(false, new Fee(new Fee.Settings(4)))).hasMessageContaining("Fee differs");
        Contract<?> invalid = builds.compile(SOURCE.replace("+ 1;", "+ System.nanoTime();"));
        assertThatThrownBy(() -> open(false, invalid)).hasMessageContainingAll("Counter differs", "nanoTime");
        open(false, new Fee(new Fee.Settings(3))).close();
    }

    @Test
    void belowProtocol3AnEditNeverPreventsOpeningAndTheAdvisedReleaseWorks() throws Exception {
        Tallystick.builder(temporary.resolve("ledger"))
                .genesis(genesis -> genesis.protocol(2))
                .open()
                .close();
        Contract<?> first = builds.counter(1, 1);
        try (Tallystick ledger = open(false, first)) {
            assertThat(ledger.health().describe()).contains("not on the ledger", "ledger.release(new Counter())");
            ledger.release(first).join();
            assertThat(count(ledger, first)).isEqualTo(1);
            assertThat(ledger.health().describe()).doesNotContain("Counter");
        }
        Contract<?> commented = builds.compile("// A comment moves the lines.\n" + SOURCE);
        try (Tallystick ledger = open(false, commented)) {
            assertThat(ledger.health().describe()).doesNotContain("Counter");
            ledger.release(commented).join();
        }
        try (Tallystick ledger = open(false, builds.compile(SOURCE.replace("+ 1;", "+ System.nanoTime();")))) {
            assertThat(ledger.health().describe()).contains("must be fixed", "nanoTime");
        }

        Contract<?> edited = builds.counter(1, 10);
        try (Tallystick ledger = open(false, edited)) {
            assertThat(ledger.health().describe()).contains("differs from version 1", "set its version to 2");
            assertThat(count(ledger, edited)).isEqualTo(2);
            assertThatThrownBy(ledger.release(edited)::join).hasMessageContaining("version in Counter to 2");
            assertThatThrownBy(ledger.release(builds.compile(INCOMPATIBLE.replace("\", 1)", "\", 2)")))::join)
                    .hasMessageContainingAll("cannot be released", "total")
                    .hasMessageNotContaining("u000a");

            ledger.release(builds.counter(2, 10)).join();
            assertThat(count(ledger, edited)).isEqualTo(12);
        }
    }

    @Test
    void developmentModeReleasesEachEditOnceAndKeepsTheData() throws Exception {
        open(true).close();
        Contract<?> first = builds.counter(1, 1);
        try (Tallystick ledger = open(true, first)) {
            assertThat(count(ledger, first)).isEqualTo(1);
        }
        Contract<?> edited = builds.counter(1, 10);
        for (long total : new long[] {11, 21}) {
            try (Tallystick ledger = open(true, edited)) {
                assertThat(count(ledger, edited)).isEqualTo(total);
                assertThat(activeVersion(ledger)).isEqualTo(2);
            }
        }

        Contract<?> incompatible = builds.compile(INCOMPATIBLE);
        assertThatThrownBy(() -> open(true, incompatible))
                .isInstanceOf(LedgerException.class)
                .hasMessageContainingAll("total", "delete the whole directory")
                .hasMessageNotContaining("u000a");
        try (Tallystick ledger = open(false, edited)) {
            assertThat(ledger.health().describe()).doesNotContain("Counter");
            ledger.release(edited).join();
        }
        try (Tallystick ledger = open(true, first)) {
            assertThat(count(ledger, first)).as("after the edit is undone").isEqualTo(22);
            assertThat(activeVersion(ledger)).isEqualTo(3);
        }
    }

    @Test
    void developmentModeReleasesNothingWithAnotherGovernorEvenIfOneApprovalSuffices() throws Exception {
        Path other = temporary.resolve("other");
        Tallystick.open(other).close();
        try (Tallystick ledger = open(true, builds.counter(1, 1))) {
            Change.AddGovernor change = new Change.AddGovernor(
                    MemberCard.read(other.resolve("card.json")).governor());
            ledger.account()
                    .call(new GovernanceContract.Propose(
                            ledger.governance().proposal(change, new Change.SetThresholds(1, 2))))
                    .join();
            await().atMost(Duration.ofMinutes(1)).until(() -> ledger.config().epoch() == 1);
            assertThat(ledger.config().governance().orElseThrow().threshold()).isEqualTo(1);
        }

        Contract<?> edited = builds.counter(1, 10);
        try (Tallystick ledger = open(true, edited)) {
            assertThat(count(ledger, edited)).isEqualTo(1);
            assertThat(ledger.governance().status().join().orElseThrow().open()).isEmpty();
            assertThat(ledger.health().describe()).contains("differs from version 1");
        }
    }
}
