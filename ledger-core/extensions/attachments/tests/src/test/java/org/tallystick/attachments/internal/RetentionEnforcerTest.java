package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;

class RetentionEnforcerTest {
    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private CustodianContext parts;
    private RetentionEnforcer enforcer;

    @BeforeEach
    void assemble() throws IOException {
        parts = ScriptedCustodian.assemble(link, time);
        enforcer = new RetentionEnforcer(parts);
        link.due = List.of("town");
    }

    private void run() {
        CompletableFuture<Void> round = enforcer.round();
        time.passMoment();
        assertThat(round).isCompletedWithValue(null);
    }

    private void runAsCurrent() {
        parts.lease().isCurrent(); // notices the time that has passed
        parts.lease().renew(parts.lease().lastOutage());
        run();
    }

    @Test
    void aNodeThatIsNotCurrentOrdersNothing() {
        run();
        assertThat(link.calls).isEmpty();

        runAsCurrent();
        assertThat(link.calls).containsExactly(new Expire("town"));
    }

    @Test
    void onlyTheCallsForOtherOrganisationsAreLimited() {
        link.due = List.of("archive", "town");
        for (int round = 0; round < 25; round++) {
            runAsCurrent();
        }
        assertThat(link.calls).filteredOn(new Expire("town")::equals).hasSize(25);
        assertThat(link.calls).filteredOn(new Expire("archive")::equals).hasSize(20);

        link.calls.clear();
        time.pass(Duration.ofMinutes(30));
        runAsCurrent();
        runAsCurrent();
        assertThat(link.calls).containsOnlyOnce(new Expire("archive"));
    }

    @Test
    void aReprieveLastsAnHourFromTheFirstRoundOfACurrentNode() {
        enforcer.startGracePeriod();
        run();
        time.pass(Duration.ofHours(2));
        runAsCurrent();
        time.pass(Duration.ofMinutes(59));
        runAsCurrent();
        assertThat(link.calls).isEmpty();
        assertThat(enforcer.warnings()).singleElement().asString().contains("erasures of town");

        time.pass(Duration.ofMinutes(1));
        runAsCurrent();
        assertThat(link.calls).containsExactly(new Expire("town"));
        assertThat(enforcer.warnings()).isEmpty();
    }

    @Test
    void aChainThatIsReplacedBringsAReprieve() {
        runAsCurrent();
        runAsCurrent();
        link.calls.clear();

        link.loseHistory();
        runAsCurrent();

        assertThat(link.calls).isEmpty();
    }
}
