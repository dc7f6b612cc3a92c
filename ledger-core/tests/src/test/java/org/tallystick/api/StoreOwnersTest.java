package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** Writers accept the owner of a log or store, and readers name it. Without members, each account is a party of its own. */
@Timeout(120)
class StoreOwnersTest {
    private final Ledger ledger = new SoloLedger()
            .parameters(Parameters.DEFAULT.toBuilder().protocol(3).build())
            .contract(new LogContract())
            .contract(new KeyValueContract())
            .open();
    private final AccountClient owner = ledger.account(MockSigner.numbered(1));
    private final AccountClient other = ledger.account(MockSigner.numbered(2));
    private final AppendOnlyLog log = ledger.log("prices").as(owner);
    private final KeyValueStore store = ledger.keyValueStore("prices").as(owner);

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void aWriteNamesTheOwnerUntilItIsAccepted() {
        log.setOpen(true).join();
        store.allow(other.id()).join();

        for (var write : List.of(log.as(other).append("120"), store.as(other).put("tea", "120"))) {
            assertThatThrownBy(write::join)
                    .cause()
                    .isInstanceOf(RevertedException.class)
                    .hasMessageContaining(owner.id().toString())
                    .hasMessageContaining("acceptOwner");
        }
        log.as(other).acceptOwner(owner.id());
        store.as(other).acceptOwner(owner.id());

        assertThat(log.as(other).append("120").join()).isZero();
        assertThat(store.as(other).put("tea", "120").join()).isOne();
    }

    @Test
    void everyReadFailsIfAnotherAccountIsTheOwner() {
        log.append("1").join();
        store.put("tea", "1").join();
        AppendOnlyLog expectedLog = log.ownedBy(other.id()).as(other);
        KeyValueStore expectedStore = store.ownedBy(other.id()).as(other);
        List<Object> delivered = new CopyOnWriteArrayList<>();

        for (CompletableFuture<?> read : List.of(
                expectedLog.get(0),
                expectedLog.read(0, 1),
                expectedLog.size(),
                expectedLog.prove(0),
                expectedLog.subscribe(0, delivered::add).ended(),
                expectedStore.get("tea"),
                expectedStore.get("tea", AsOf.height(ledger.head().height())),
                expectedStore.list("", 1),
                expectedStore.history("tea"),
                expectedStore.prove("tea"),
                expectedStore.subscribe("", ChainCursor.START, delivered::add).ended())) {
            assertThatThrownBy(read::join)
                    .cause()
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("belongs to account " + owner.id());
        }
        assertThat(delivered).isEmpty();
    }

    @Test
    void aReadSucceedsWithTheExpectedOwnerOrAFreeName() {
        KeyValueStore expected = store.ownedBy(owner.id());
        assertThat(expected.get("tea").join()).isEmpty();
        List<Object> delivered = new CopyOnWriteArrayList<>();

        try (var subscription = expected.subscribe("", ChainCursor.START, delivered::add)) {
            store.put("tea", "1").join();

            assertThat(expected.get("tea").join().orElseThrow().text()).isEqualTo("1");
            await().atMost(Duration.ofSeconds(60)).until(() -> delivered.size() == 1);
        }
    }
}
