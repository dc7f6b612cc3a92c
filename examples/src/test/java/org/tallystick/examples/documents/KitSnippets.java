package org.tallystick.examples.documents;

import java.util.List;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.contract.Call;
import org.tallystick.model.PublicKey;

/** The fragments of the application kit's page; they are here to be compiled. */
final class KitSnippets {
    private static final Orders.OrderKind ADMIT = Orders.OrderKind.of("admit", "officer");

    record SetAccount(String name, String iban) implements Operation.Write<Orders.Draft> {}

    record Welcome(String name) {}

    record Admit(PublicKey key) implements Call<Void> {}

    private KitSnippets() {}

    static void approve(ApplicationClient anna, ApplicationClient bram) {
        DemoIdentityProvider.signIn(anna, "Anna de Vries");
        DemoIdentityProvider.signIn(bram, "Bram Jansen");
        bram.approve(anna.submit(anna.call(new SetAccount("Bakkerij Smit", "NL02ABNA0123456789"))));
    }

    static Orders.Draft admit(Kit kit, WriteRequest request, String name, String street, String city) throws Exception {
        PrintedCode code = PrintedCode.random('A');
        PostalLetter letter = PostalLetter.of("welcome", List.of(name, street, city), new Welcome(name))
                .withCode(code);
        Step release = kit.printService().sendWithOrder(request, List.of(letter));
        return request.prepare(ADMIT, release.and(new Admit(code.key("").publicKey())));
    }
}
