package org.tallystick.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.storage.KeyVault;

/**
 * The conformance tests for {@link KeyVault}; a plug-in extends this class. They cannot verify that the medium destroys an old
 * key.
 */
public abstract class AbstractKeyVaultContractTest {
    private static final int KEY_SIZE = 32;

    /**
     * Returns a vault. Its location is empty at a test's first call; later calls in that test use the same location, as after a
     * restart.
     */
    protected abstract KeyVault newVault() throws Exception;

    private static byte[] key(int filling) {
        byte[] key = new byte[KEY_SIZE];
        Arrays.fill(key, (byte) filling);
        return key;
    }

    @Test
    void a_new_vault_has_no_key_and_reading_creates_none() throws Exception {
        assertThat(newVault().root()).isEmpty();
        assertThat(newVault().root()).isEmpty();
    }

    @Test
    void the_last_key_comes_back_also_after_a_restart() throws Exception {
        KeyVault vault = newVault();
        vault.replace(key(1));
        assertThat(vault.root()).contains(key(1));

        vault.replace(key(2));

        assertThat(vault.root()).contains(key(2));
        assertThat(newVault().root()).contains(key(2));
    }

    @Test
    void the_caller_may_wipe_the_key_that_it_has_handed_in() throws Exception {
        KeyVault vault = newVault();
        byte[] handedIn = key(1);
        vault.replace(handedIn);

        Arrays.fill(handedIn, (byte) 0);

        assertThat(vault.root()).contains(key(1));
    }
}
