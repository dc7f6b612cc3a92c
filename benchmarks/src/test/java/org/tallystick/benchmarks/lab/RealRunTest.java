package org.tallystick.benchmarks.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RealRunTest {
    private static String options(String network, String faults, String... hostOptions) {
        Manifest manifest = new Manifest("bft", 4, network, faults, new LoadSpec(8, 0), 7, 5_000_000_000L, 0);
        return String.join(" ", new RealRun(manifest, List.of(hostOptions), Optional.empty()).options());
    }

    @Test
    void theNetworkIsMadeOfNamespacesUnlessItIsLoopbackOrThereAreHosts() {
        String common = "--nodes 4 --clients 8 --accounts 8 --duration 5s --seed 7";
        assertThat(options("loopback", "crash=1")).isEqualTo(common + " --chaos");
        assertThat(options("wan", "")).isEqualTo(common + " --delay wan");
        assertThat(options("wan", "", "--load-on=ssh a")).isEqualTo(common + " --delay wan --load-on=ssh a");
        assertThat(options("wan", "", "--hosts=file")).isEqualTo(common + " --hosts=file");
    }

    @Test
    void whatCannotBeMadeRealIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options("wan", "loss=0.1"))
                .withMessageContaining("only crash");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options("moon", "", "--hosts=file"))
                .withMessageContaining("no network");
    }
}
