package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class PeerLogTest {
    private final List<String> lines = new ArrayList<>();
    private long now;
    private final PeerLog log = new PeerLog(recorder(), () -> now);

    /** Notes the level and the format of each line above DEBUG. */
    private Logger recorder() {
        return (Logger) Proxy.newProxyInstance(
                Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("debug")) {
                        lines.add(method.getName() + " " + arguments[0]);
                    }
                    return null;
                });
    }

    private void flood() {
        for (int i = 0; i < PeerLog.BURST + 1_000; i++) {
            log.warn(/* isKnown= */ false, "rejected {}", i);
        }
    }

    @Test
    void aFloodGetsABurstAndThenALineNowAndThen() {
        flood();
        assertThat(lines).hasSize(PeerLog.BURST).containsOnly("warn rejected {}");
        lines.clear();

        now += Duration.ofSeconds(PeerLog.SECONDS_PER_MESSAGE + 1).toNanos();
        flood();

        assertThat(lines).containsExactly("warn rejected {} (1000 earlier peer messages were logged at DEBUG)");
    }

    @Test
    void unknownPeersHideNoKnownPeer() {
        flood();

        log.info(/* isKnown= */ true, "connected with {}", "a validator");

        assertThat(lines.get(PeerLog.BURST)).startsWith("info connected with {}");
    }
}
