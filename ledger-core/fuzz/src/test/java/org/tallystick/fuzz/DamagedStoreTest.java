package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;

class DamagedStoreTest {
    @Tag("slow")
    @Test
    void aShortenedOrOverwrittenRecordIsReportedAsCorruptOrTolerated() throws Exception {
        FuzzHarness harness = FuzzTarget.STORE.harness();
        Map<String, String> inputsByFinding = new TreeMap<>();
        int rejected = 0;
        for (Bytes seed : harness.seeds()) {
            for (Bytes input : damaged(seed)) {
                try {
                    rejected += harness.run(input).isPresent() ? 1 : 0;
                } catch (RuntimeException | AssertionError e) {
                    inputsByFinding.putIfAbsent(describe(e), input.toHex());
                }
            }
        }

        assertThat(inputsByFinding).isEmpty();
        assertThat(rejected).isGreaterThan(harness.seeds().size());
    }

    /** The first byte, which selects the case, stays. */
    private static List<Bytes> damaged(Bytes seed) {
        int half = (seed.size() + 1) / 2;
        return List.of(
                seed.slice(0, seed.size() - 1),
                seed.slice(0, half),
                overwritten(seed, seed.size() - 1, 0x7F),
                overwritten(seed, seed.size() - Integer.BYTES, 0xFF),
                overwritten(seed, half, 0x7F));
    }

    private static Bytes overwritten(Bytes seed, int from, int value) {
        byte[] bytes = seed.toArray();
        Arrays.fill(bytes, from, bytes.length, (byte) value);
        return Bytes.wrap(bytes);
    }

    private static String describe(Throwable finding) {
        return finding.getClass().getName() + " at "
                + Arrays.stream(finding.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("org.tallystick"))
                        .limit(3)
                        .toList();
    }
}
