package org.tallystick.benchmarks.soak.clients;

import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.ProofRequest;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.proof.KeyValueProof;

/** Reads keys with verified proofs. Thread-safe. */
final class ProofWorkload {
    static final Duration PERIOD = Duration.ofMillis(500);
    static final Duration NEW_CLIENT_PERIOD = Duration.ofSeconds(2);

    private final SoakClient client;

    ProofWorkload(SoakClient client) {
        this.client = client;
    }

    void prove() {
        String key = client.randomKey();
        client.recorder().perform("proof", Map.of("key", key), id -> prove(client.ledger(), key));
    }

    /**
     * Reads a key with a client that has seen no block, and so could be given any old proof.
     *
     * @param witness uses only the honest gateway of the new client
     */
    void proveAsNewClient(RemoteLedger.Builder newcomer, LedgerClient witness) {
        String key = SoakNetwork.randomKeyOf(client.name());
        client.recorder().perform("first-proof", Map.of("key", key), id -> {
            long honestHeight = await(witness.latestBlock()).height();
            try (RemoteLedger ledger = newcomer.connect()) {
                Map<String, Object> fields = prove(ledger, key);
                fields.put("honest_height", honestHeight);
                return fields;
            }
        });
    }

    private Map<String, Object> prove(LedgerClient ledger, String key) {
        KeyValueProof proof = fetch(ledger, key);
        Optional<KeyValue> value = proof.verify(ledger.lightClient());
        Map<String, Object> fields = new HashMap<>(ReadWorkload.fieldsOf(value));
        fields.put("height", proof.proof().subject().height());
        return fields;
    }

    private KeyValueProof fetch(LedgerClient ledger, String key) {
        ProofRequest request = ProofRequest.value(KeyValueContract.ID, KeyValueProof.stateKey(SoakNetwork.NAME, key));
        if (client.has(SeededBug.ACCEPTS_OLD_PROOFS)) {
            return KeyValueProof.of(
                    SoakNetwork.NAME, key, await(ledger.prove(request)).resultOrThrow());
        } else if (ThreadLocalRandom.current().nextBoolean()) {
            return await(ledger.keyValueStore(SoakNetwork.NAME).prove(key));
        }
        return KeyValueProof.of(
                SoakNetwork.NAME, key, await(ledger.proveAndVerify(request)).proof());
    }
}
