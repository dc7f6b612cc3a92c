package org.tallystick.benchmarks.load.driver;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.Tallystick;
import org.tallystick.benchmarks.fixture.PortableCalls;

/** Calls {@link NotesContract} on one node, with one transaction for each write. */
final class ContractTarget implements LoadTarget {
    private final Tallystick ledger;

    ContractTarget(Path directory) {
        ledger = Tallystick.open(directory, new NotesContract());
    }

    @Override
    public CompletableFuture<?> write(long number) {
        return PortableCalls.call(ledger.account(), new NotesContract.Write(number, RandomText.of(number)));
    }

    @Override
    public List<String> readBack(long writes) {
        ReadBack readBack = new ReadBack();
        List<NotesContract.Note> page = pageAfter(-1);
        while (!page.isEmpty()) {
            page.forEach(note -> readBack.check(note.number(), note.text()));
            page = pageAfter(page.get(page.size() - 1).number());
        }
        return readBack.problems(writes);
    }

    private List<NotesContract.Note> pageAfter(long number) {
        return ledger.query(new NotesContract.Read(number)).join();
    }

    @Override
    public void close() {
        ledger.close();
    }
}
