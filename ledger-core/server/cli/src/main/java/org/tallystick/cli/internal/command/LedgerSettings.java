package org.tallystick.cli.internal.command;

import static org.tallystick.codec.JsonText.object;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/**
 * The on-chain settings of a contract version, used to package a jar unless {@code --set} overrides them. The CLI requests them
 * from the node before packaging.
 *
 * @param contract the contract's name
 * @param mainClass the binary name of its class
 * @param values a JSON object
 */
public record LedgerSettings(String contract, String mainClass, Map<?, ?> values) {
    /** Returns the most recently approved code of each contract, by name. */
    public static Map<String, Hash> latestCode(RunningNode node) {
        Map<String, Hash> latest = new TreeMap<>();
        Versions versions = node.versions();
        versions.active().forEach(version -> version.code().ifPresent(code -> latest.put(version.name(), code)));
        versions.coming().forEach(release -> release.code().ifPresent(code -> latest.put(release.name(), code)));
        return latest;
    }

    /** Returns the settings of the versions that have any. Runs in the node's process. */
    public static Reply reply(RunningNode node, List<Hash> versions) {
        List<Object> all = new ArrayList<>();
        for (Hash hash : versions) {
            node.ledger()
                    .governance()
                    .code(hash)
                    .join()
                    .flatMap(LedgerSettings::json)
                    .ifPresent(all::add);
        }
        return Reply.ok(JsonText.compact(all)).with("settings", all);
    }

    private static Optional<Map<String, Object>> json(ContractCode code) {
        return LoadedCode.settingsOf(code)
                .map(values -> object(
                        "contract", code.id().name(),
                        "class", code.mainClass(),
                        "values", ValueJson.write(values.type(), values)));
    }

    /** Parses the JSON produced by {@link #reply}. */
    static List<LedgerSettings> parse(String reply) throws MalformedException {
        List<LedgerSettings> all = new ArrayList<>();
        for (JsonNode item : JsonText.parse(reply).members().get("settings").list(Integer.MAX_VALUE)) {
            Map<String, JsonNode> members = item.members();
            all.add(new LedgerSettings(
                    members.get("contract").text(), members.get("class").text(), (Map<?, ?>)
                            JsonText.valueOf(members.get("values"))));
        }
        return all;
    }

    /** These settings as JSON, with some fields replaced. */
    String with(Map<?, ?> changes) {
        return JsonText.compact(merged(values, changes));
    }

    /** A record that specifies its type is replaced rather than merged, because its type may have changed. */
    private static Object merged(Object before, Object change) {
        if (before instanceof Map<?, ?> old
                && change instanceof Map<?, ?> given
                && !given.containsKey(ValueJson.TYPE)) {
            Map<Object, Object> fields = new LinkedHashMap<>(old);
            given.forEach((name, value) -> fields.put(name, merged(old.get(name), value)));
            return fields;
        }
        return change;
    }
}
