package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.testkit.fees.Fee;

/** A long-running node retains only the classes of the active version. */
class ManyReleasesTest {
    /** The promise is 200; {@code -Dtallystick.releases=200} tries it. */
    private static final int RELEASES = Integer.getInteger("tallystick.releases", 5);

    @Test
    void leaveNoClassLoaderBehind() {
        try (FeeLedger fees = new FeeLedger()) {
            fees.open();
            for (int version = 2; version <= RELEASES + 1; version++) {
                fees.release(FeeLedger.code(version, version % 50));
                fees.call(FeeLedger.USER, new Fee.Sell(100));
            }

            assertThat(fees.loaders).hasSize(RELEASES + 1);
            FeeLedger.until(() -> {
                System.gc();
                return fees.loaders.stream()
                                .filter(loader -> !loader.refersTo(null))
                                .count()
                        == 1;
            });
        }
    }
}
