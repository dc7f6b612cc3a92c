package org.tallystick.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

class InMemoryAttachmentsTest {
    private final InMemoryAttachments attachments = new InMemoryAttachments();

    @Nested
    class AsAttachmentStore extends AbstractAttachmentStoreContractTest {
        @Override
        protected AttachmentStore newStore() {
            return attachments;
        }
    }

    @Nested
    class AsKeyVault extends AbstractKeyVaultContractTest {
        @Override
        protected KeyVault newVault() {
            return attachments;
        }
    }

    @Test
    void the_power_can_fail_before_or_after_a_change_takes_effect() {
        attachments.stepsLeft.set(0);
        assertThatThrownBy(() -> attachments.write("before", 0, new byte[1])).isInstanceOf(IOException.class);
        attachments.stepsLeft.set(1);
        assertThatThrownBy(() -> attachments.write("after", 0, new byte[1])).isInstanceOf(IOException.class);

        assertThat(attachments.files).containsOnlyKeys("after");
    }
}
