package org.tallystick.client;

import java.time.Duration;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.SubmitResult;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;

class RemoteLedgerClientTest extends LedgerClientContract {
    @Override
    LedgerClient clientOf(Ledger opened, HttpGateway gateway) {
        return RemoteLedger.builder(opened.chainId())
                .gateways(List.of(gateway.uri()))
                .signIn(Town.MUNICIPALITY)
                .timeout(Duration.ofSeconds(90))
                .connect();
    }

    @Override
    Class<? extends SubmitResult> resultOfARefusal() {
        return SubmitResult.Indeterminate.class;
    }
}
