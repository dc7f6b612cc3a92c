package org.tallystick.examples.quickstart;

import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;

/** A guest book in which each account may write one entry. */
public final class Guestbook extends RecordContract {
    /** Writes an entry, and returns its number. */
    public record Write(@Published String text) implements Call<Long> {}

    /** The first entries after a number, at most ten. */
    public record Read(long after) implements Query<List<Entry>> {}

    /** An entry was written. */
    public record Written(long number, AccountId author) implements Event {}

    /** The account has written before. */
    @Label(in = "en", value = "You have written entry {number} already.")
    @Label(in = "nl", value = "U hebt bericht {number} al geschreven.")
    public record AlreadyWritten(long number) implements Reason {}

    /** An entry. */
    public record Entry(AccountId author, String text) {}

    private static final String ENGLISH = """
            Write = Write {text} in the guest book.
            Written = {author} wrote entry {number}.
            Read = Read entries
            """;

    private static final String DUTCH = """
            Write = Schrijf {text} in het gastenboek.
            Written = {author} schreef bericht {number}.
            Read = Berichten lezen
            write = schrijven
            written = geschreven
            entries = berichten
            text = tekst
            after = na nummer
            number = nummer
            author = schrijver
            """;

    private final StateMap<Long, Entry> entries = table("entries", Long.class, Entry.class);
    private final StateMap.Index<Long, Entry> byAuthor = index(entries, "value.author");

    /** Registers the call and query handlers. */
    public Guestbook() {
        super("guestbook", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        call(Write.class, this::write);
        query(
                Read.class,
                (read, state) -> entries.entries(state).after(read.after()).first(10).stream()
                        .map(StateMap.Entry::value)
                        .toList());
    }

    private long write(Write write, CallContext context) throws ContractRevert {
        var earlier = byAuthor.entries(context).under(context.sender()).last();
        if (earlier.isPresent()) {
            throw new ContractRevert(new AlreadyWritten(earlier.get().key()));
        }
        long number =
                entries.entries(context).last().map(last -> last.key() + 1).orElse(1L);
        entries.put(context, number, new Entry(context.sender(), write.text()));
        context.emit(new Written(number, context.sender()));
        return number;
    }
}
