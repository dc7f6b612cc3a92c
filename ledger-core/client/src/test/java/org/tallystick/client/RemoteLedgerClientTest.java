package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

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

    /** No proof shows that a query exceeds the limit. */
    @Override
    void assertOutOfResources(Throwable failure) {
        assertThat(failure)
                .isInstanceOf(GatewayException.class)
                .hasMessageContainingAll("narrow the query", "unverifiedReads()");
    }

    @Override
    Class<? extends SubmitResult> resultOfARefusal() {
        return SubmitResult.Indeterminate.class;
    }
}
