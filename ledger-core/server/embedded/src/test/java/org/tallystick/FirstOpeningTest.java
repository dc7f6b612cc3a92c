package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.cluster.ChildJvm;

/** What a ledger with default settings leaves out when it opens. */
@Timeout(180)
@Tag("slow")
class FirstOpeningTest {
    @TempDir
    private Path temporary;

    @Test
    void theFirstWriteNeedsNeitherNettyNorTlsNorFurtherSignedJars() throws Exception {
        Path log = temporary.resolve("classes.log");

        try (ChildJvm child = ChildJvm.command(FirstWrite.class)
                .jvmOptions("-Xlog:class+load:file=\"" + log + "\"")
                .arguments(temporary.resolve("ledger"))
                .start()) {
            assertThat(child.process().waitFor()).as(child.lastError()).isZero();
        }

        List<String> loaded = Files.readAllLines(log);
        assertThat(loaded).anyMatch(line -> line.contains("bcprov-jdk"));
        assertThat(loaded)
                .noneMatch(line -> line.contains(" io.netty.channel.epoll."))
                .noneMatch(line -> line.contains(" sun.security.ssl.SSLContextImpl"))
                .noneMatch(line -> line.contains("bcpkix-jdk") || line.contains("bcutil-jdk"));
    }

    @Test
    void thePortOpensWhenItsAddressIsAskedForAndClosesWithTheLedger() throws Exception {
        String ioThread;
        try (Tallystick ledger = Tallystick.open(temporary.resolve("ledger"))) {
            ioThread = "tallystick-p2p-" + ledger.nodeId().shortHex();
            assertThat(threadNames()).doesNotContain(ioThread);

            URI address = URI.create("tcp://" + ledger.operations().listenAddress());

            try (Socket socket = new Socket(address.getHost(), address.getPort())) {
                assertThat(socket.isConnected()).isTrue();
            }
            assertThat(ledger.operations().listenAddress()).isEqualTo(address.getAuthority());
            assertThat(threadNames()).contains(ioThread);
        }
        assertThat(threadNames()).doesNotContain(ioThread);
    }

    private static List<String> threadNames() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
    }

    static final class FirstWrite {
        private FirstWrite() {}

        public static void main(String[] arguments) {
            try (Tallystick ledger = Tallystick.open(Path.of(arguments[0]))) {
                ledger.log("orders").append("3 lamps").join();
            }
        }
    }
}
