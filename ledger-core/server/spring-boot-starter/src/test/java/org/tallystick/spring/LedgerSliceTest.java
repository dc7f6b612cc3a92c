package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;

@LedgerTest({Bell.class, BellEar.class, BellVisitor.class})
@DirtiesContext
@Tag("slow")
class LedgerSliceTest {
    @Test
    @Timeout(60)
    void hasANodeInMemoryWithItsListeners(@Autowired BellVisitor visitor) throws Exception {
        assertThat(visitor.call()).isEqualTo(7L);
        assertThat(Path.of("ledger")).doesNotExist();
    }
}
