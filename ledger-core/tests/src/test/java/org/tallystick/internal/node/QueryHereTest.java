package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.accounts.AccountsContract.RequestsFor;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

class QueryHereTest {
    private static final RequestsFor QUERY =
            new RequestsFor(AccountCodec.idOf(MockSigner.numbered(1).publicKey()));

    private final Ledger ledger = new SoloLedger()
            .contract(new AccountsContract())
            .storage(new InMemoryStorage())
            .open();

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void itReturnsTheSameAsTheAsynchronousQuery() {
        assertThat(ledger.state().queryBlocking(QUERY))
                .isEqualTo(ledger.query(QUERY).join());
        assertThat(ledger.state().queryBlocking(new ContractId("absent"), Bytes.EMPTY))
                .isInstanceOfSatisfying(
                        QueryResult.Reverted.class,
                        reverted -> assertThat(reverted.code()).isEqualTo("unknown-contract"));
    }

    @Test
    void aClosedLedgerSaysSoAndReadsNoStore() {
        ledger.close();

        assertThatThrownBy(() -> ledger.state().queryBlocking(AccountsContract.ID, Bytes.EMPTY))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("closed");
    }
}
