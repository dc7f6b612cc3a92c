package org.tallystick.internal.common.codec;

import static org.tallystick.codec.JsonText.object;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.JsonText;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** Writes a genesis as JSON. */
final class GenesisPrinter {
    private GenesisPrinter() {}

    static String print(Genesis genesis, List<String> peers, Optional<Bytes> checkpoint) {
        Map<String, Object> all = object(
                "format", GenesisJson.formatOf(genesis),
                "network", genesis.network(),
                "timestamp_ms", genesis.timestamp(),
                "engine", genesis.engine());
        if (!peers.isEmpty()) {
            all.put("peers", peers);
        }
        all.put("validators", validators(genesis.validators()));
        all.put("open_network", genesis.openNetwork());
        all.put("nodes", genesis.nodes());
        all.put("parameters", parameters(genesis.parameters()));
        all.put(
                "contracts",
                genesis.contracts().stream().map(GenesisPrinter::contract).toList());
        all.put(
                "accounts",
                genesis.accounts().stream()
                        .map(account -> object(
                                "id", account.id(),
                                "keys", account.record().keys(),
                                "threshold", account.record().threshold(),
                                "delegates", account.record().delegates()))
                        .toList());
        genesis.governance().ifPresent(governance -> all.put("governance", governance(governance)));
        genesis.economy().ifPresent(economy -> all.put("economy", EconomyJson.print(economy)));
        checkpoint.ifPresent(encoded -> all.put(GenesisJson.CHECKPOINT, encoded.toHex()));
        String text = JsonText.print(all);
        int size = Bytes.utf8(text).size();
        if (size > GenesisJson.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a genesis text has at most " + GenesisJson.MAX_BYTES + " bytes, and this one would have " + size);
        }
        return text;
    }

    private static Object validators(ValidatorSet set) {
        boolean hasPowers = set.hasPowers();
        List<Map<String, Object>> entries = new ArrayList<>();
        for (int i = 0; i < set.size(); i++) {
            Validator validator = set.get(i);
            entries.add(object("name", validator.name(), "key", validator.key(), "node", validator.node()));
            if (hasPowers) {
                entries.get(i).put("power", set.power(i));
            }
        }
        return entries;
    }

    private static Object governance(Governance governance) {
        List<Map<String, Object>> governors = governance.governors().stream()
                .map(governor -> object(
                        "name", governor.name(), "account", governor.account(), "recovery_key", governor.recoveryKey()))
                .toList();
        return object(
                "governors",
                governors,
                "threshold",
                governance.threshold(),
                "recovery_threshold",
                governance.recoveryThreshold(),
                "delay_ms",
                governance.delayMs());
    }

    private static Object contract(ContractRef contract) {
        Map<String, Object> entry = object("id", contract.id(), "version", contract.version());
        if (contract.schema().size() > 0) {
            entry.put("schema", GenesisJson.schema(contract));
        }
        contract.codeHash().ifPresent(hash -> entry.put("code_hash", hash.toHex()));
        contract.code()
                .ifPresent(code -> entry.put(
                        "code", Base64.getEncoder().encodeToString(code.encode().toArray())));
        return entry;
    }

    private static Object parameters(Parameters parameters) {
        Map<String, Object> all = object(
                "protocol", parameters.protocol(),
                "max_block_bytes", parameters.maxBlockBytes(),
                "max_block_transactions", parameters.maxBlockTransactions(),
                "max_transaction_bytes", parameters.maxTransactionBytes(),
                "max_transaction_lifetime_ms", parameters.maxTransactionLifetimeMs(),
                "max_resource_limit", parameters.maxResourceLimit(),
                "max_lanes", parameters.maxLanes(),
                "view_timeout_ms", parameters.viewTimeoutMs(),
                "max_view_timeout_ms", parameters.maxViewTimeoutMs(),
                "heartbeat_ms", parameters.heartbeatMs());
        if (!parameters.timeZone().equals(Parameters.DEFAULT.timeZone())) {
            all.put("time_zone", parameters.timeZone());
        }
        if (parameters.idempotencyKeyLifetimeMs() != Parameters.DEFAULT.idempotencyKeyLifetimeMs()) {
            all.put("idempotency_key_lifetime_ms", parameters.idempotencyKeyLifetimeMs());
        }
        if (parameters.engineSettings().size() > 0) {
            all.put("engine_settings", parameters.engineSettings().toHex());
        }
        return all;
    }
}
