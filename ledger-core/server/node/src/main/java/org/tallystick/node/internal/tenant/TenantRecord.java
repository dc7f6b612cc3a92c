package org.tallystick.node.internal.tenant;

import java.util.Map;
import java.util.Set;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Hash;

/**
 * A host's persistent record of one ledger. It is the source of truth for the tenant's files, and is never deleted.
 *
 * @param generation incremented on each migration attempt, so that a host can detect duplicates
 * @param holder the host that owns the ledger or is to receive it
 * @param suspended whether the operator has suspended it, on whichever host
 */
public record TenantRecord(Hash chain, String name, Stage stage, long generation, HostRef holder, boolean suspended) {
    private static final int FORMAT = 1;

    /** Lifecycle stage of a ledger on this host. It can open, and therefore vote, only in {@link #HERE}. */
    public enum Stage {
        HERE,
        /** The receiver may already have it. Only the receiver's response or declared loss ends this stage. */
        LEAVING,
        /** The receiver has it; the local files have yet to be deleted. */
        MOVED,
        AWAY,
        DESTROYING,
        DESTROYED;

        /** Whether the tenant's directory may exist, so that its name is taken. */
        public boolean hasFiles() {
            return this != AWAY && this != DESTROYED;
        }
    }

    /** Validates the name, which is used as a path, and the generation, which must be parseable when read back. */
    public TenantRecord {
        TenantNames.require(name);
        if (generation < 0) {
            throw new IllegalArgumentException("the generation of " + name + " cannot be " + generation);
        }
    }

    /** Returns a copy with the given stage. */
    public TenantRecord in(Stage next) {
        return new TenantRecord(chain, name, next, generation, holder, suspended);
    }

    /** Returns a copy with the given stage, generation and owning host. */
    public TenantRecord in(Stage next, long nextGeneration, HostRef nextHolder) {
        return new TenantRecord(chain, name, next, nextGeneration, nextHolder, suspended);
    }

    /** Returns a copy with the given suspension flag. */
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
        return root.create(() -> new TenantRecord(
                Hash.fromHex(fields.get("chain").text()),
                fields.get("name").text(),
                Stage.valueOf(fields.get("stage").text()),
                fields.get("generation").natural(),
                new HostRef(fields.get("holder").text(), fields.get("address").text()),
                fields.get("suspended").booleanValue()));
    }
}
