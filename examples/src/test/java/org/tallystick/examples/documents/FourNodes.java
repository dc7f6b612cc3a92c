package org.tallystick.examples.documents;

import java.nio.file.Path;
import org.tallystick.Tallystick;
import org.tallystick.TallystickBuilder;
import org.tallystick.examples.quickstart.Guestbook;

/** The program of the guide to growing a ledger. Its ports are fixed, so it is only compiled. */
@SuppressWarnings("try")
final class FourNodes {
    private FourNodes() {}

    public static void main(String[] args) {
        try (var first = node("ledger", 30301).open();
                var second = node("second", 30302).join(first.trustFile());
                var third = node("third", 30303).join(first.trustFile());
                var fourth = node("fourth", 30304).join(first.trustFile())) {
            first.addValidators(second.card(), third.card(), fourth.card()).join();
            fourth.ready().join();
            fourth.account().call(new Guestbook.Write("Hello from the fourth")).join();
            System.out.println(fourth.query(new Guestbook.Read(0)).join());
        }
    }

    static TallystickBuilder node(String directory, int port) {
        return Tallystick.builder(Path.of(directory))
                .contracts(new Guestbook())
                .listen("127.0.0.1:" + port)
                .peers("127.0.0.1:30301", "127.0.0.1:30302", "127.0.0.1:30303", "127.0.0.1:30304")
                .acceptDecidedCode();
    }
}
