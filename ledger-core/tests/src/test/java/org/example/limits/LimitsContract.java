package org.example.limits;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Grows buffers and exceeds limits on request. The recorded chain {@code limits.txt} has its class files. */
public final class LimitsContract extends RecordContract {
    /** Does the named thing with a size, or so many times. */
    public record Run(String name, int size) implements Call<String> {}

    /** Appends so many numbers to a builder, and returns its length. */
    public record Append(int count) implements Query<Integer> {}

    /** Queries itself so many times. */
    public record Nest(int depth) implements Query<Integer> {}

    public record Noted(String text) implements Event {}

    public record Bounded(
            @MaxBytes(4) String text,
            @MaxBytes(4) Bytes data,
            @MaxItems(4) List<Integer> items) implements Event {}

    public record Declined(String text) implements Reason {}

    public record Note(String text, String author) {}

    private final StateMap<String, Note> notes = table("notes", String.class, Note.class);

    public LimitsContract() {
        super("limits", 1);
        call(Run.class, (run, context) -> run.name().startsWith("grow ") ? grow(run) : exceed(run, context));
        query(Append.class, (append, state) -> appendNumbers(append.count()));
        query(Nest.class, (nest, state) -> nest.depth() == 1 ? 1 : state.query(new Nest(nest.depth() - 1)));
    }

    private static int appendNumbers(int count) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(Long.MIN_VALUE);
        }
        return text.length();
    }

    private static String grow(Run run) {
        if (run.name().equals("grow numbers")) {
            return "" + appendNumbers(run.size());
        }
        StringBuilder text = new StringBuilder();
        CanonicalWriter writer = new CanonicalWriter(0).raw(Bytes.copyOf(new byte[2_000]));
        List<Object> kept = new ArrayList<>();
        for (int i = 0; i < run.size(); i++) {
            switch (run.name()) {
                case "grow hashes" -> text.append(Hash.ZERO).append(Hash.ZERO);
                case "grow bytes" -> kept.add(writer.toArray());
                default -> kept.add("€".repeat(1_000) + Long.toBinaryString(i));
            }
        }
        return "" + (text.length() + kept.size());
    }

    @SuppressWarnings({"ReturnValueIgnored", "CheckReturnValue"}) // only the failure matters
    private String exceed(Run run, CallContext context) throws ContractRevert {
        int size = run.size();
        String text = "x".repeat(size);
        switch (run.name()) {
            case "events" -> emit(context, size);
            case "caught" -> {
                try {
                    emit(context, size);
                } catch (IllegalStateException e) {
                    return "caught";
                }
            }
            case "event" -> context.emit(new Noted(text));
            case "text field" -> context.emit(new Bounded(text, Bytes.EMPTY, List.of()));
            case "bytes field" -> context.emit(new Bounded("", Bytes.utf8(text), List.of()));
            case "list field" -> context.emit(new Bounded("", Bytes.EMPTY, Collections.nCopies(size, 0)));
            case "key" -> context.get(Bytes.utf8(text));
            case "table key" -> notes.put(context, text, new Note("", ""));
            case "value" -> notes.put(context, "", new Note(text, ""));
            case "page" -> notes.entries(context).first(size);
            case "queries" -> context.query(new Nest(size));
            case "digits" -> BigInteger.TEN.pow(size - 1);
            case "reason" -> throw new ContractRevert(new Declined(text));
            case "code" -> throw new ContractRevert(text, "");
            case "result" -> {
                return text;
            }
            default -> throw new IllegalArgumentException("a bug");
        }
        return "";
    }

    private static void emit(CallContext context, int count) {
        for (int i = 0; i < count; i++) {
            context.emit(new Noted(""));
        }
    }
}
