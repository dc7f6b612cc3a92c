package org.tallystick.examples.documents;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.Tallystick;
import org.tallystick.examples.quickstart.Guestbook;

/** The code of the quickstart and of the guide to growing a ledger. The tests of {@link Tallystick} run the same calls. */
@SuppressWarnings({"unused", "try"})
final class EmbeddedSnippets {
    private EmbeddedSnippets() {}

    static void ownContract() {
        try (var ledger = Tallystick.builder(Path.of("ledger"))
                .contracts(new Guestbook())
                .development(true)
                .open()) {
            long number =
                    ledger.account().call(new Guestbook.Write("Hello")).join().value();
            List<Guestbook.Entry> entries = ledger.query(new Guestbook.Read(0)).join();
        }
    }

    static void release() {
        try (var ledger = Tallystick.open(Path.of("ledger"), new Guestbook())) {
            ledger.release(new Guestbook()).join();
        }
    }

    static Tallystick options(char[] passphrase) {
        Tallystick ledger = Tallystick.builder(Path.of("ledger"))
                .passphrase(passphrase)
                .gateway("127.0.0.1:8640")
                .setting("gateway.public", "all")
                .open();
        return ledger;
    }

    static Tallystick firstNode() {
        Tallystick first = Tallystick.builder(Path.of("ledger"))
                .contracts(new Guestbook())
                .listen("0.0.0.0:30303")
                .open();
        return first;
    }

    static Tallystick furtherNode() {
        Tallystick node = Tallystick.builder(Path.of("ledger"))
                .contracts(new Guestbook())
                .listen("0.0.0.0:30303")
                .peers("first.example:30303")
                .acceptDecidedCode()
                .join(Path.of("trust.json"));
        return node;
    }

    static void grow(Tallystick first) {
        first.addValidators(Path.of("second.json"), Path.of("third.json"), Path.of("fourth.json"))
                .join();
        first.addGovernors(Path.of("second.json"), Path.of("third.json"), Path.of("fourth.json"))
                .join();
    }
}
