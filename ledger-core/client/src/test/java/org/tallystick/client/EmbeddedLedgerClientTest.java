package org.tallystick.client;

import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.gateway.bootstrap.HttpGateway;

class EmbeddedLedgerClientTest extends LedgerClientContract {
    @Override
    LedgerClient clientOf(Ledger opened, HttpGateway gateway) {
        return opened;
    }
}
