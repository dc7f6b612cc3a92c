package org.tallystick.gateway;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.Added;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;

/** Version 2 of {@link FirstDepot}, whose crates have gained a field. */
final class SecondDepot extends RecordContract {
    record Crate(
            Map<String, Long> counts,
            Set<String> tags,
            @Added Optional<String> owner) {}

    record Put(String id, Crate crate) implements Call<Void> {}

    private final StateMap<String, Crate> crates = table("crates", String.class, Crate.class);

    SecondDepot() {
        super("depot", 2);
        voidCall(Put.class, (put, context) -> crates.put(context, put.id(), put.crate()));
    }
}
