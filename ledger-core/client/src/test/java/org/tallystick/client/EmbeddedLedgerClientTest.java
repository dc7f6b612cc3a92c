package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.RevertedException;
import org.tallystick.gateway.bootstrap.HttpGateway;

class EmbeddedLedgerClientTest extends LedgerClientContract {
    @Override
    LedgerClient clientOf(Ledger opened, HttpGateway gateway) {
        return opened;
    }

    @Override
    void assertOutOfResources(Throwable failure) {
        assertThat(failure)
                .isInstanceOfSatisfying(
                        RevertedException.class,
                        reverted -> assertThat(reverted.code()).isEqualTo("out-of-resources"));
    }
}
