package org.tallystick.benchmarks.cluster.control;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.codec.MalformedException;

/**
 * What a node uses of its machine.
 *
 * @param cpu processor time since the start of its process
 * @param residentKibibytes its memory; 0 if the system does not tell
 * @param diskBytes the size of its store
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

    /** Reads the answer to {@link ControlKind#USAGE}. */
    public static NodeUsage decode(byte[] payload) throws MalformedException {
        List<Long> numbers = ControlCodec.numbers(payload);
        if (numbers.size() != 3) {
            throw new MalformedException("a usage has 3 numbers, not " + numbers.size());
        }
        return new NodeUsage(Duration.ofNanos(numbers.get(0)), numbers.get(1), numbers.get(2));
    }
}
