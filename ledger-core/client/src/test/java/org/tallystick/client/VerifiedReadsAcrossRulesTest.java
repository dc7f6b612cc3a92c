package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.BlockRef;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;

/** Verified reads under each protocol, and across a recovery. */
class VerifiedReadsAcrossRulesTest extends RemoteFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void builtInQueriesAnswerAsOnTheNode(int protocol) {
        first.publicScope("");
        open(Town.node(
                directory,
                genesis ->
                        genesis.protocol(protocol).contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1)));
        RemoteLedger client = connect(first.uri());
        List<Query<?>> queries = List.of(
                new LogContract.AccessTo("orders"),
                new LogContract.Read("orders", 0, 10),
                new KeyValueContract.AccessTo("stock"),
                new KeyValueContract.ListKeys("stock", "", Optional.empty(), 10),
                new TokenContract.AllowancesOf(Town.id(FAMILY), Optional.empty()),
                new AccessContract.HoldersOf("reader", Optional.empty()),
                new AccountsContract.RequestsFor(Town.id(FAMILY)),
                new GovernanceContract.Status());

        assertSameAnswers(client, queries);
        node.log("orders").as(node.account(FAMILY)).append("3 lamps").join();
        node.keyValueStore("stock").as(node.account(FAMILY)).put("lamps", "125").join();
        assertSameAnswers(client, queries);
    }

    private void assertSameAnswers(RemoteLedger client, List<Query<?>> queries) {
        for (Query<?> query : queries) {
            Object expected = node.query(query).join();
            Object actual = client.query(query).join();
            assertThat(actual).as("%s", query).isEqualTo(expected);
        }
    }

    @Test
    void aReadAfterARecoveryNeedsTheNextBlockAndTheRecoverysId() {
        openPublic();
        Town.call(node, grant(1));
        BlockRef head = node.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                node.config().next(node.config().validators().validators()));
        RecoveryCertificate certificate = RecoveryCertificate.of(
                statement,
                Stream.of(12, 13)
                        .map(key -> RecoveryCertificate.sign(statement, node.chainId(), Town.key(key)))
                        .toList());
        node.governance().recover(certificate).join().resultOrThrow();
        RemoteLedger accepting = keep(builder(first.uri())
                .acceptRecovery(statement.id(node.chainId()))
                .connect());
        Grants.Find find = new Grants.Find(1);

        GatewayException early = refusalOf(accepting.query(find)::join);
        assertThat(early).hasMessageContainingAll("recovery block", "unverifiedReads()");
        assertThat(early.isRetryable()).isTrue();

        node.ready().join();
        Town.call(node, grant(2));
        assertThat(accepting.query(find).join()).contains(grant(1));
        assertThat(refusalOf(connect(first.uri()).query(find)::join)).hasMessageContaining("acceptRecovery");
    }
}
