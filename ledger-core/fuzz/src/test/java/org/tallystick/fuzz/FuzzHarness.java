package org.tallystick.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/**
 * Runs inputs against the cases of one target; the first byte of an input selects the case. A finding is an undocumented
 * exception, thrown or only logged, or allocation that is out of proportion to the input. Jazzer limits the time.
 */
record FuzzHarness(List<FuzzCase> cases) {
    /** Parsed JSON, the most wasteful representation, needs about a fifth of this. */
    static final int BYTES_PER_INPUT_BYTE = 1_000;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    List<Bytes> seeds() {
        List<Bytes> seeds = new ArrayList<>();
        for (int index = 0; index < cases.size(); index++) {
            for (Bytes seed : cases.get(index).seeds()) {
                seeds.add(FuzzCase.withChoices(seed, index));
            }
        }
        return seeds;
    }

    /** Returns why the input is rejected, or empty if it is accepted. Throws on a finding. */
    Optional<String> run(Bytes input) throws Exception {
        if (input.size() == 0) {
            return Optional.of("no case is selected");
        }
        FuzzCase selected = cases.get(Byte.toUnsignedInt(input.get(0)) % cases.size());
        Bytes content = input.slice(1, input.size() - 1);
        long limit = selected.fixedBytes() + (long) BYTES_PER_INPUT_BYTE * content.size();
        long allocated = 0;
        for (int attempt = 0; attempt < 2; attempt++) { // the first may load classes
            long before = THREADS.getCurrentThreadAllocatedBytes();
            Optional<String> rejection = check(selected, content);
            allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            if (allocated <= limit) {
                return rejection;
            }
        }
        throw new AssertionError(
                selected.name() + ": an input of " + content.size() + " bytes allocates " + allocated + " bytes");
    }

    private static Optional<String> check(FuzzCase selected, Bytes content) throws Exception {
        Optional<String> rejection = Optional.empty();
        LoggedFailures.take();
        try {
            selected.check().run(content);
        } catch (MalformedException documented) {
            rejection = Optional.of(selected.name() + ": " + documented.getMessage());
        }
        Optional<Throwable> logged = LoggedFailures.take();
        if (logged.isPresent()) {
            throw new AssertionError(selected.name() + ": an exception is logged", logged.get());
        }
        return rejection;
    }
}
