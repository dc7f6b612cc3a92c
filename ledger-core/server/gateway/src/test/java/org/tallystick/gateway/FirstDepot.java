package org.tallystick.gateway;

import java.util.Map;
import java.util.Set;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;

/** A contract with string keys, a map and a set, and no declared size limit. */
final class FirstDepot extends RecordContract {
    record Crate(Map<String, Long> counts, Set<String> tags) {}

    record Put(String id, Crate crate) implements Call<Void> {}

    private final StateMap<String, Crate> crates = table("crates", String.class, Crate.class);

    FirstDepot() {
        super("depot", 1);
        voidCall(Put.class, (put, context) -> crates.put(context, put.id(), put.crate()));
    }
}
