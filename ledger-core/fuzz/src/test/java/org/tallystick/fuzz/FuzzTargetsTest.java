package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.model.Bytes;

class FuzzTargetsTest {
    /** A seed that a decoder rejects would leave the fuzzer at the first check. */
    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void everyCaseHasSeedsAndAcceptsThem(FuzzTarget target) throws Exception {
        FuzzHarness harness = target.harness();
        assertThat(harness.cases())
                .allSatisfy(each -> assertThat(each.seeds()).as(each.name()).isNotEmpty());
        List<String> rejections = new ArrayList<>();
        for (Bytes seed : harness.seeds()) {
            harness.run(seed).ifPresent(rejections::add);
        }
        assertThat(rejections).isEmpty();
    }
}
