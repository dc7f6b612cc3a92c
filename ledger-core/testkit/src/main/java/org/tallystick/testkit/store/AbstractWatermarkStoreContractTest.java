package org.tallystick.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.WatermarkStore;

/** The contract of {@link WatermarkStore}. Extend it to test an implementation. */
public abstract class AbstractWatermarkStoreContractTest {
    private static final Hash CHAIN = Hash.fromHex("01".repeat(Hash.SIZE));
    private static final Hash OTHER_CHAIN = Hash.fromHex("02".repeat(Hash.SIZE));
    private static final SigningWatermark SIGNED = SigningWatermark.NONE.raisedTo(new SigningPosition(1, 2, 3));

    /** Creates the test. */
    protected AbstractWatermarkStoreContractTest() {}

    /** Returns a store as a new process would see it. The medium is empty when a test starts, and the same during the test. */
    protected abstract WatermarkStore open();

    @Test
    void eachChainHasItsOwnWatermarkOrNone() {
        open().write(CHAIN, SIGNED);
        assertThat(open().read(OTHER_CHAIN)).isEmpty();
        open().write(OTHER_CHAIN, SigningWatermark.NONE);
        assertThat(open().read(OTHER_CHAIN)).contains(SigningWatermark.NONE);
        assertThat(open().read(CHAIN)).contains(SIGNED);
    }

    @Test
    void theLastWriteIsReadEvenIfItIsLower() {
        SigningWatermark highest =
                SIGNED.raisedTo(new SigningPosition(Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE));
        WatermarkStore store = open();
        for (SigningWatermark watermark :
                List.of(SigningWatermark.UNUSED, SIGNED, highest, highest, highest.afterDeclaredLoss())) {
            store.write(CHAIN, watermark);
            assertThat(open().read(CHAIN)).contains(watermark);
        }
    }

    @Test
    void anInterruptNeitherFailsACallNorIsLost() {
        WatermarkStore store = open();
        Thread.currentThread().interrupt();
        try {
            store.write(CHAIN, SigningWatermark.NONE);
            store.write(CHAIN, SIGNED);
            assertThat(store.read(CHAIN)).contains(SIGNED);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
