package org.example.parity;

import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.MaxBytes;

/** A contract whose call and query end in each way that a handler can. */
public final class Quirks extends RecordContract {
    public enum Quirk {
        ECHO,
        NOTHING,
        NULL,
        LONG_RESULT,
        MESSAGE,
        NULL_MESSAGE,
        BROKEN_MESSAGE,
        INVALID_CODE,
        CODE_OF_A_RECORD,
        REASON,
        THROW,
        SPIN,
        MANY_EVENTS
    }

    public record Run(Quirk quirk, @MaxBytes(2_000) String text) implements Call<Optional<String>> {}

    public record Ask(Quirk quirk, @MaxBytes(2_000) String text) implements Query<Optional<String>> {}

    public record Ran(@MaxBytes(2_000) String text) implements Event {}

    @Label(in = "en", value = "The word {text} is taken.")
    public record Taken(@MaxBytes(20) String text) implements Reason {}

    public Quirks() {
        super("quirks", 1);
        call(Run.class, (run, context) -> {
            for (int i = 0; i < (run.quirk() == Quirk.MANY_EVENTS ? 65 : 1); i++) {
                context.emit(new Ran(run.text()));
            }
            return behave(run.quirk(), run.text());
        });
        query(Ask.class, (ask, state) -> behave(ask.quirk(), ask.text()));
    }

    @SuppressWarnings("NullOptional") // a contract's mistake
    private static Optional<String> behave(Quirk quirk, String text) throws ContractRevert {
        return switch (quirk) {
            case ECHO, MANY_EVENTS -> Optional.of(text);
            case NOTHING -> Optional.empty();
            case NULL -> null;
            case LONG_RESULT -> Optional.of(repeated(text));
            case MESSAGE -> throw new ContractRevert("ASSET_NOT_FOUND", text);
            case NULL_MESSAGE -> throw new ContractRevert("ASSET_NOT_FOUND", null);
            case BROKEN_MESSAGE -> throw new ContractRevert("ASSET_NOT_FOUND", "a\ud800b\0c");
            case INVALID_CODE -> throw new ContractRevert("", text);
            case CODE_OF_A_RECORD -> throw new ContractRevert("Taken", text);
            case REASON -> throw new ContractRevert(new Taken(text));
            case THROW -> throw new IllegalArgumentException(text);
            case SPIN -> spin();
        };
    }

    private static String repeated(String text) {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 5_000; i++) {
            all.append(text);
        }
        return all.toString();
    }

    private static Optional<String> spin() {
        long turns = 1;
        while (turns != 0) {
            turns++;
        }
        return Optional.empty();
    }
}
