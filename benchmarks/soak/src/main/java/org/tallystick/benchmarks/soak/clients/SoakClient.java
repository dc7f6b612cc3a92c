package org.tallystick.benchmarks.soak.clients;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;

/** An embedded or remote client, with what its workloads need. Thread-safe. */
record SoakClient(
        LedgerClient ledger,
        AccountClient account,
        SessionRecorder recorder,
        SoakNetwork network,
        Optional<SeededBug> bug) {
    String name() {
        return recorder.client();
    }

    boolean has(SeededBug candidate) {
        return bug.equals(Optional.of(candidate));
    }

    AppendOnlyLog log() {
        return ledger.log(SoakNetwork.NAME).as(account);
    }

    KeyValueStore store() {
        return ledger.keyValueStore(SoakNetwork.NAME).as(account);
    }

    /** Returns the same session, reading through another connection. */
    SoakClient through(LedgerClient other) {
        return new SoakClient(other, account, recorder, network, bug);
    }

    /** Returns one of this client's keys, or one of another client's. */
    String randomKey() {
        return SoakNetwork.randomKeyOf(ThreadLocalRandom.current().nextBoolean() ? name() : SoakNetwork.randomClient());
    }
}
