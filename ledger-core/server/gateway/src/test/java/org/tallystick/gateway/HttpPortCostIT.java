package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;

/** Measures and prints the cost of each additional gateway on a shared port. */
class HttpPortCostIT extends SharedPortFixture {
    private static final int GATEWAYS = 342;

    private static long usedHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private static long threadsOfGateways() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches(".*(-gateway|-http-port)/.*"))
                .count();
    }

    @Test
    void anIdleGatewayHasNoThreadAndLessThan100Kilobytes() {
        HttpPort port = open(loopback());
        start(HttpGateway.on(port, "first").application(new EchoApplication()), delft);
        sendRaw(port, "GET /ledgers/first/page.js");
        long threadsBefore = threadsOfGateways();
        long heapBefore = usedHeap();

        long startedAt = System.nanoTime();
        for (int i = 0; i < GATEWAYS; i++) {
            start(HttpGateway.on(port, "town-" + i).application(new EchoApplication()), delft);
        }
        long micros = (System.nanoTime() - startedAt) / 1_000 / GATEWAYS;
        for (int i = 0; i < GATEWAYS; i += 10) {
            assertThat(outcome(sendRaw(port, "GET /ledgers/town-" + i + "/page.js")))
                    .isEqualTo("200");
        }
        long bytes = (usedHeap() - heapBefore) / GATEWAYS;

        System.out.println("a gateway on a shared port: " + bytes + " bytes, started in " + micros + " microseconds");
        assertThat(bytes).isLessThan(100_000);
        assertThat(threadsOfGateways()).isLessThanOrEqualTo(threadsBefore);
    }
}
