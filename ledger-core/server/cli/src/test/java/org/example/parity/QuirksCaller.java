package org.example.parity;

import java.util.Optional;
import org.example.parity.Quirks.Quirk;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.MaxBytes;

/** A contract that passes its call and its query on to a query of {@link Quirks}. */
public final class QuirksCaller extends RecordContract {
    public record RunThere(Quirk quirk, @MaxBytes(2_000) String text) implements Call<Optional<String>> {}

    public record AskThere(Quirk quirk, @MaxBytes(2_000) String text) implements Query<Optional<String>> {}

    public QuirksCaller() {
        super("caller", 1);
        call(RunThere.class, (run, context) -> context.query(new Quirks.Ask(run.quirk(), run.text())));
        query(AskThere.class, (ask, state) -> state.query(new Quirks.Ask(ask.quirk(), ask.text())));
    }
}
