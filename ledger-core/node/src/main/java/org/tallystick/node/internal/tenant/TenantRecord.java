package org.tallystick.node.internal.tenant;

import java.util.Map;
import java.util.Set;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Hash;

/**
 * What a host knows of one ledger. The record decides, and the tenant's files follow it; it is never removed.
 *
 * @param generation rises with each attempt to move the ledger, so a host recognises a hand-over that it has had
 * @param holder the host that has the ledger, or is to get it
 * @param suspended whether its operator wants it closed, wherever it is
 */
public record TenantRecord(Hash chain, String name, Stage stage, long generation, HostRef holder, boolean suspended) {
    private static final int FORMAT = 1;

    /** Where a ledger is in its life on this host. It can be opened, and so can vote, only in {@link #HERE}. */
    public enum Stage {
        HERE,
        /** The holder may have it already. Only the holder's answer, or its declared loss, ends this stage. */
        LEAVING,
        /** The holder has it; the files here are still to be removed. */
        MOVED,
        AWAY,
        DESTROYING,
        DESTROYED;

        /** Whether the tenant's directory may exist, so that its name is taken. */
        public boolean hasFiles() {
            return this != AWAY && this != DESTROYED;
        }
    }

    /** Checks the name, which becomes a path, and the generation, which must be read again. */
    public TenantRecord {
        TenantNames.require(name);
        if (generation < 0) {
            throw new IllegalArgumentException("the generation of " + name + " cannot be " + generation);
        }
    }

    /** The same in another stage. */
    public TenantRecord in(Stage next) {
        return new TenantRecord(chain, name, next, generation, holder, suspended);
    }

    /** The same in another stage and generation, with another holder. */
    public TenantRecord in(Stage next, long nextGeneration, HostRef nextHolder) {
        return new TenantRecord(chain, name, next, nextGeneration, nextHolder, suspended);
    }

    /** The same, suspended or not. */
    public TenantRecord withSuspended(boolean value) {
        return new TenantRecord(chain, name, stage, generation, holder, value);
    }

    String toJson() {
        return JsonText.print(JsonText.object(
                "format",
                FORMAT,
                "chain",
                chain.toHex(),
                "name",
                name,
                "stage",
                stage.name(),
                "generation",
                generation,
                "holder",
                holder.id(),
                "address",
                holder.address(),
                "suspended",
                suspended));
    }

    static TenantRecord parse(String json) throws MalformedException {
        JsonNode root = JsonText.parse(json);
        Map<String, JsonNode> fields =
                root.object(Set.of("format", "chain", "name", "stage", "generation", "holder", "address", "suspended"));
        fields.get("format").number(FORMAT, FORMAT);
        return root.make(() -> new TenantRecord(
                Hash.fromHex(fields.get("chain").text()),
                fields.get("name").text(),
                Stage.valueOf(fields.get("stage").text()),
                fields.get("generation").natural(),
                new HostRef(fields.get("holder").text(), fields.get("address").text()),
                fields.get("suspended").truth()));
    }
}
