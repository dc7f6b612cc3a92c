package org.tallystick.cli.internal.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class StandardStreamTest {
    @Test
    void aReaderThatHasStoppedBlocksNoThreadAndLearnsWhatItMissed() throws Exception {
        CompletableFuture<Void> reads = new CompletableFuture<>();
        ByteArrayOutputStream pipe = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] bytes) {
                reads.join();
                writeBytes(bytes);
            }
        };
        StandardStream stream = new StandardStream(pipe);
        stream.detach();

        for (int i = 0; i < 3; i++) {
            stream.write(new byte[StandardStream.MAX_QUEUED_BYTES]);
        }
        reads.complete(null);
        stream.drain(Duration.ofSeconds(60));
        stream.write("later".getBytes(StandardCharsets.UTF_8));
        stream.drain(Duration.ofSeconds(60));

        assertThat(pipe.toString(StandardCharsets.UTF_8).substring(StandardStream.MAX_QUEUED_BYTES))
                .contains(2 * StandardStream.MAX_QUEUED_BYTES + " bytes of output were dropped")
                .endsWith("later");
    }
}
