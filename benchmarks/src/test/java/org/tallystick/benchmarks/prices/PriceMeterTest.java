package org.tallystick.benchmarks.prices;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.prices.PriceMeter.Usage;

/** The part of the measurement that does not depend on time. A hidden stack trace or copy shows as allocation. */
@Tag("slow")
class PriceMeterTest {
    /** The interpreter allocates objects that compiled code avoids. */
    private static final double MAX_BYTES_PER_STEP = 2 * PricesCommand.MAX_BYTES_PER_STEP;

    @Test
    void everyCaseRunsAndAllocatesInProportionToItsSteps(@TempDir Path directory) throws IOException {
        List<PriceCase> cases = PriceCase.all();
        PriceMeter meter = new PriceMeter(cases, directory);

        for (int number = 0; number < cases.size(); number++) {
            String name = cases.get(number).toString();
            assertThat(meter.run(number, 1, 0)).as(name).isPresent(); // also loads classes and links lambdas
            Optional<Usage> deep = meter.run(number, 1, PricesCommand.LONG_STACK);
            Usage usage = (deep.isPresent() ? deep : meter.run(number, 1, 0)).orElseThrow();
            assertThat(usage.bytesPerStep()).as(name).isLessThan(MAX_BYTES_PER_STEP);
        }
    }
}
