package org.tallystick.benchmarks.cluster.control;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.codec.MalformedException;

/**
 * A node's resource usage.
 *
 * @param cpu CPU time since process start
 * @param residentKibibytes resident memory; 0 if unavailable
 * @param diskBytes the store size
 */
public record NodeUsage(Duration cpu, long residentKibibytes, long diskBytes) {
    /** Measures this process. */
    static NodeUsage measure(Path store) {
        ProcessHandle self = ProcessHandle.current();
        try {
            return new NodeUsage(
                    ProcessUsage.cpu(self),
                    ProcessUsage.kibibytes(self.pid(), "VmRSS"),
                    ProcessUsage.directoryBytes(store));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    byte[] encode() {
        return ControlCodec.encodeNumbers(List.of(cpu.toNanos(), residentKibibytes, diskBytes));
    }

    /** Decodes the response to {@link ControlKind#USAGE}. */
    public static NodeUsage decode(byte[] payload) throws MalformedException {
        List<Long> numbers = ControlCodec.numbers(payload);
        if (numbers.size() != 3) {
            throw new MalformedException("a usage report must have 3 numbers, not " + numbers.size());
        }
        return new NodeUsage(Duration.ofNanos(numbers.get(0)), numbers.get(1), numbers.get(2));
    }
}
