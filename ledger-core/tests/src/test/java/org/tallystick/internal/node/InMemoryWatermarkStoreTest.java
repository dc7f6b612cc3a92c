package org.tallystick.internal.node;

import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.testkit.store.AbstractWatermarkStoreContractTest;

class InMemoryWatermarkStoreTest extends AbstractWatermarkStoreContractTest {
    private final WatermarkStore store = new InMemoryWatermarkStore();

    @Override
    protected WatermarkStore open() {
        return store;
    }
}
