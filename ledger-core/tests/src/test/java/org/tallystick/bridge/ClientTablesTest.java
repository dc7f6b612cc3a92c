package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.bridge.BridgeFixture.assertReverts;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.ClientKey;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochKey;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class ClientTablesTest {
    private static final Instant END = Instant.ofEpochSecond(1_000);

    private final ClientTables tables = new TablesOnly().tables;
    private final Map<Bytes, Bytes> rows = new TreeMap<>();

    private static final class TablesOnly extends RecordContract {
        final ClientTables tables = new ClientTables(
                unorderedTable("clients", ClientKey.class, Client.class),
                unorderedTable("names", Hash.class, String.class),
                unorderedTable("offers", Hash.class, Bytes.class),
                unorderedTable("epochs", EpochKey.class, Epoch.class));

        TablesOnly() {
            super("tables", 1);
        }
    }

    /** A call that can only read the rows and the time. */
    private CallContext at(Instant time) {
        return (CallContext) Proxy.newProxyInstance(
                CallContext.class.getClassLoader(),
                new Class<?>[] {CallContext.class},
                (self, method, given) ->
                        method.getName().equals("timestamp") ? time : Optional.ofNullable(rows.get((Bytes) given[0])));
    }

    private Client storeDelft(boolean frozen) {
        Client client = new Client(
                Hash.ZERO, 2, Duration.ofDays(1), 3, 5, Optional.empty(), List.of(), Optional.empty(), END, frozen);
        rows.put(
                tables.clients().stateKey(new ClientKey("delft")),
                tables.clients().encode(client));
        return client;
    }

    @Test
    void aClientIsActiveUntilTheMillisecondBeforeItsEnd() throws ContractRevert {
        Client client = storeDelft(false);

        assertThat(tables.active(at(END.minusMillis(1)), "delft")).isEqualTo(client);
        assertReverts(new BridgeContract.ClientExpired("delft", END), () -> tables.active(at(END), "delft"));
    }

    @Test
    void aFreezeIsStillNamedAfterTheEnd() {
        storeDelft(true);

        assertReverts(new BridgeContract.ClientFrozen("delft"), () -> tables.active(at(END), "delft"));
    }

    @Test
    void rowsThatAnEarlierRegistrationHasLeftAreNoEpochs() {
        Bytes epoch = tables.epochs().encode(new Epoch(Bytes.EMPTY, Optional.empty()));
        LongStream.range(0, 9)
                .forEach(number -> rows.put(tables.epochs().stateKey(new EpochKey("delft", number)), epoch));
        assertThat(tables.findEpoch(at(END), "delft", 4)).isEmpty();

        storeDelft(false);

        assertThat(LongStream.range(-1, 10)
                        .filter(number ->
                                tables.findEpoch(at(END), "delft", number).isPresent()))
                .containsExactly(3L, 4L, 5L);
    }
}
