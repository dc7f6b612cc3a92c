package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.LedgerState;
import org.tallystick.api.QueryResult;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.ChangesAfter;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication;
import org.tallystick.projection.SqlProjection;

/** The cursor of the index on a node that replaces its store while it runs. */
@Tag("slow")
class DossierIndexCursorTest {
    private static final BlockRef GENESIS = block(0, 0);

    private BlockRef head = block(5, 1);
    private Runnable whileChangesAreRead = () -> {};

    private static BlockRef block(long height, long history) {
        return new BlockRef(height, Hash.ofWords(height, history, 0, 0), Hash.ZERO, Instant.EPOCH);
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** An account on a node that reports no change to any dossier, and whose histories share only the genesis block. */
    private ServiceAccount serviceAccount() {
        LedgerState state = stub(LedgerState.class, (self, method, arguments) -> {
            if (arguments[0] instanceof ChangesAfter) {
                whileChangesAreRead.run();
                return List.of();
            }
            return method.getName().equals("codec")
                    ? new DossierContract().codec()
                    : new QueryResult.Answer(Bytes.EMPTY, head);
        });
        LedgerChain chain = stub(
                LedgerChain.class,
                (self, method, arguments) -> CompletableFuture.completedFuture(
                        Optional.of(GENESIS.hash()).filter(hash -> arguments[0].equals(0L))));
        PrivateKey key = PrivateKey.fromSeed(Hash.ZERO.toArray());
        ServiceAccount account = new ServiceAccount(
                "town",
                stub(
                        NodeApplication.Values.class,
                        (self, method, arguments) -> method.getName().equals("signer") ? key : ""));
        account.start(stub(Ledger.class, (self, method, arguments) -> switch (method.getName()) {
            case "head" -> head;
            case "state" -> state;
            case "chain" -> chain;
            case "chainId" -> Hash.ZERO;
            default -> throw new UnsupportedOperationException(method.getName());
        }));
        return account;
    }

    @Test
    void changesOfAHistoryThatIsLostDuringABatchAreIndexedAgain(@TempDir Path directory) throws SQLException {
        ServiceAccount account = serviceAccount();
        try (SqlProjection projection = SqlProjection.embedded(directory);
                SqlConnections database = new SqlConnections(projection.dataSource())) {
            DossierKindRegistry kinds = new DossierKindRegistry();
            DossierIndex index = new DossierIndex(
                    "town",
                    account,
                    kinds,
                    new VersionReader(account, kinds),
                    new ProjectedSqlTables(account, projection, database));
            index.advance(0);
            database.write(sql -> SqlConnections.update(sql, "update kit_cursors set changes = 7"));
            assertThat(index.advance(7)).isEqualTo(7);

            whileChangesAreRead = () -> head = GENESIS;
            Throwable failure = catchThrowable(() -> index.advance(8));
            whileChangesAreRead = () -> {};
            head = block(5, 2);

            assertThat(index.advance(7)).as("changes that count as indexed").isZero();
            assertThat(failure).isInstanceOf(LedgerBusyException.class);
        }
    }
}
