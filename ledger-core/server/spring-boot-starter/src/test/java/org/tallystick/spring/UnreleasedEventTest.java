package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;

/** An application that is deployed with the next version of a contract, before the governors have decided on it. */
@Timeout(240)
@Tag("slow")
class UnreleasedEventTest {
    static final class Tuner {
        final List<DraftBell.Tuned> heard = new CopyOnWriteArrayList<>();

        @LedgerEventListener("tuner")
        void note(DraftBell.Tuned tuned) {
            heard.add(tuned);
        }
    }

    @Test
    void aListenerGetsNoEventThatTheGovernorsHaveReleasedInAnotherForm() {
        Hosts.inMemory()
                .withBean(
                        LedgerCustomizer.class,
                        () -> node -> node.contract(new DraftBell()).acceptDecidedCode())
                .withBean(Tuner.class)
                .run(context -> {
                    Ledger ledger = context.getBean(Ledger.class);
                    List<DraftBell.Tuned> heard = context.getBean(Tuner.class).heard;
                    AccountClient governor = context.getBean(AccountClient.class);
                    ledger.governance().release(governor, new TunedBell()).join();
                    await().atMost(Hosts.TIMEOUT).until(() -> {
                        Hosts.ring(context, 7);
                        return !heard.isEmpty() || ledger.health().describe().contains("tuner");
                    });

                    assertThat(heard).isEmpty();
                    assertThat(ledger.health().describe()).contains("differ from the ledger's");
                });
    }
}
