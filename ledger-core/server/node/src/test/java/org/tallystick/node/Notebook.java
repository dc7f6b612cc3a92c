package org.tallystick.node;

import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.MaxBytes;

/** A contract for tests: each page can be written once. */
public final class Notebook extends RecordContract {
    /** Writes a page. */
    public record WritePage(
            long page, @Published @MaxBytes(200) String text) implements Call<Void> {}

    /** The content of a page. */
    public record ReadPage(long page) implements Query<Optional<PageContent>> {}

    /** The page has been written before. */
    public record PageTaken(long page) implements Reason {}

    /** What the state holds of a page. */
    public record PageContent(String text) {}

    private final StateMap<Long, PageContent> pages = table("pages", Long.class, PageContent.class);

    public Notebook() {
        super("notebook", 1);
        voidCall(WritePage.class, this::write);
        query(ReadPage.class, (read, state) -> pages.get(state, read.page()));
    }

    private void write(WritePage write, CallContext context) throws ContractRevert {
        if (pages.get(context, write.page()).isPresent()) {
            throw new ContractRevert(new PageTaken(write.page()));
        }
        pages.put(context, write.page(), new PageContent(write.text()));
    }
}
