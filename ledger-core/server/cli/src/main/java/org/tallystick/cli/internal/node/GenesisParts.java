package org.tallystick.cli.internal.node;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Validator;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.schema.RecordValue;

/**
 * Short genesis summary that initial members can compare by telephone. Hosts with different chain ids never connect and cannot
 * report why; the first differing line shows the cause.
 */
final class GenesisParts {
    private static final int FINGERPRINT_LENGTH = 8;

    private GenesisParts() {}

    static Map<String, String> of(Genesis genesis) throws MalformedException {
        Map<String, JsonNode> rest =
                new LinkedHashMap<>(JsonText.parse(GenesisJson.print(genesis)).members());
        Stream.of("network", "timestamp_ms").forEach(rest::remove);
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("name", genesis.network());
        parts.put("date", Instant.ofEpochMilli(genesis.timestamp()).toString());
        parts.put(
                "members",
                genesis.validators().validators().stream().map(Validator::name).collect(Collectors.joining(", ")));
        parts.put("keys", takeFingerprint(rest, List.of("validators", "governance")));
        parts.put("contracts", takeFingerprint(rest, List.of("contracts")));
        parts.put(
                "parameters",
                takeFingerprint(rest, rest.keySet().stream().sorted().toList()));
        return parts;
    }

    /** Removes the given JSON members from the genesis and returns a prefix of their hash. */
    private static String takeFingerprint(Map<String, JsonNode> members, List<String> names) {
        List<Object> values = names.stream()
                .filter(members::containsKey)
                .map(name -> JsonText.valueOf(members.remove(name)))
                .toList();
        return Sha256.hash(Bytes.utf8(JsonText.compact(values))).toHex().substring(0, FINGERPRINT_LENGTH);
    }

    /** Lists the parts of the genesis, followed by its id. */
    static Reply reply(Genesis genesis) throws MalformedException {
        return reply(genesis, List.of());
    }

    /** Also lists a template's initial roles, which a host votes for automatically. */
    static Reply reply(Genesis genesis, List<LedgerTemplate.Role> roles) throws MalformedException {
        Map<String, String> parts = of(genesis);
        StringBuilder text = new StringBuilder();
        Map<String, String> shown = new LinkedHashMap<>(parts);
        shown.put("name", RecordValue.show(genesis.network())); // untrusted text
        shown.forEach((name, value) -> text.append(String.format(Locale.ROOT, "%-11s %s\n", name, value)));
        text.append(GenesisPrivileges.of(genesis));
        roles.forEach(role -> text.append(GenesisPrivileges.of(role)));
        text.append("Compare the id with the other initial members; if it differs, compare the lines above:\n");
        return Reply.ok(text + GenesisCodec.chainId(genesis).toHex())
                .with("id", GenesisCodec.chainId(genesis))
                .with("parts", parts);
    }
}
