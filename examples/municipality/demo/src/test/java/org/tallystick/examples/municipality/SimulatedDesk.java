package org.tallystick.examples.municipality;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Kit;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.model.AccountId;

/** A kit whose ledger and dossiers are empty, and requests whose drafts are only counted. For handlers that take registrations. */
public final class SimulatedDesk {
    /** The kit's time. */
    public static final Instant NOW = Instant.parse("2027-03-08T10:00:00Z");

    /** For each attempt at a draft, the calls that were sent with it. */
    public final List<List<Call<?>>> drafts = new ArrayList<>();

    /** Runs within each attempt, and may fail it. */
    public Consumer<List<Call<?>>> whileDrafting = calls -> {};

    /** What the kit says of every statement. */
    public boolean isSigned = true;

    private static <T> T played(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, values) -> answers.apply(method.getName(), values)));
    }

    /** Of the organisation {@code town}. */
    public Kit kit() {
        Dossiers dossiers = played(
                Dossiers.class,
                (method, values) ->
                        method.equals("drafts") ? new Dossiers.Page<>(List.of(), Optional.empty()) : Optional.empty());
        return played(Kit.class, (method, values) -> switch (method) {
            case "organisation", "responsible" -> "town";
            case "now", "hostTime" -> NOW;
            case "dossiers" -> dossiers;
            case "isSigned" -> isSigned;
            case "query", "personOf" -> Optional.empty();
            default -> throw new AssertionError(method);
        });
    }

    /** It has no settings. */
    public Town town() {
        return new Town(kit(), null, Optional.empty(), PopulationRegister.notConnected(), job -> false);
    }

    /** Of a caller who is not staff. */
    public WriteRequest requestOf(AccountId caller) {
        return played(WriteRequest.class, (method, values) -> switch (method) {
            case "caller" -> caller;
            case "origin" -> List.of(caller.toString());
            case "staff" -> Optional.empty();
            case "draft" -> {
                List<Call<?>> calls = List.of((Call<?>[]) values[1]);
                drafts.add(calls);
                whileDrafting.accept(calls);
                yield null;
            }
            default -> throw new AssertionError(method);
        });
    }
}
