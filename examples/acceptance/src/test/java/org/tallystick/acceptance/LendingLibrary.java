package org.tallystick.acceptance;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Pages;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.QrOperations;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The server's side of a small application on the kit. Its pages are the resources in {@code library}. */
public final class LendingLibrary extends Application {
    static final String NAME = "lending-library";
    static final String ROLE = "librarian";

    private static final List<Borrower> NEWCOMERS = List.of(
            new Borrower("Zoë de Vries", "Beilerstraat 12", "NL91ABNA0417164300", 4_250),
            new Borrower("Émile Jansen", "Vaart Noordzijde 104", "NL39RABO0300065264", 900),
            new Borrower("=Bakker <b>", "Kerkplein 9", "NL69INGB0123456789", 12_000));

    private static final OrderKind NEW_MEMBERS = OrderKind.of("new-members", ROLE);
    private static final OrderKind CHANGE = OrderKind.of("change-member", ROLE).notes(LendingLibrary::warnings);

    /** The dossier of a member. */
    public record Borrower(String name, String street, String iban, long fee) {}

    /** A member with the code of their letter. */
    public record Listed(Hash id, String code, Borrower member) {}

    /** All members. */
    public record Members() implements Operation.Read<List<Listed>> {}

    /** One member. */
    public record OneMember(Hash id) implements Operation.Read<Listed> {}

    /** Prepares three members, and ten tokens for each. */
    public record AddMembers() implements Operation.Write<Orders.Draft> {}

    /** Prepares a change. */
    public record ChangeMember(Hash id, String iban, long fee) implements Operation.Write<Orders.Draft> {}

    /** Returns the name that belongs to a code. */
    public record Activate(String code) implements Operation.Write<String> {}

    private Kit kit;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    protected List<String> ownSigners() {
        return List.of(StaffSignIn.SIGNER);
    }

    @Override
    protected void define(Definition application) {
        kit = application.kit();
        Access staff = Access.staff(ROLE);
        application.files(Pages.beside(LendingLibrary.class.getResource("library/app.js")));
        application.keep(Kind.of(Borrower.class).guarded().showsChanges());
        application.order(NEW_MEMBERS);
        application.order(CHANGE);
        application.oversight(ROLE);
        application.read(Members.class, staff, (members, request) -> members());
        application.read(
                OneMember.class,
                staff,
                (member, request) -> listed(kit.dossiers().get(member.id(), Borrower.class)));
        application.write(AddMembers.class, staff, (add, request) -> addMembers(request));
        application.write(ChangeMember.class, staff, this::change);
        application.write(Activate.class, Access.ANYONE, this::activate);
        QrOperations.install(application, staff, staff);
        DemoIdentityProvider provider =
                new DemoIdentityProvider().with("Anna Smit", "desk").with("Bram Kok", "desk");
        StaffSignIn.of(provider, application.setup().values().signer(StaffSignIn.SIGNER))
                .role("desk", ROLE)
                .install(application);
    }

    private List<Listed> members() {
        return kit.dossiers().all(Borrower.class, 0, NEWCOMERS.size()).versions().stream()
                .map(this::listed)
                .toList();
    }

    private Listed listed(Version<Borrower> version) {
        return new Listed(
                version.id(),
                PrintedCode.of('A', kit.secret("letter " + version.id())).text(),
                version.value());
    }

    private Orders.Draft addMembers(WriteRequest request) {
        List<Orders.Step> steps = new ArrayList<>();
        for (Version<Borrower> draft :
                request.draftAll(NEWCOMERS.stream().map(Edit::create).toList())) {
            steps.add(
                    kit.dossiers().adoption(draft).and(new TokenContract.Issue("LOAN", kit.service(), Amount.of(10))));
        }
        return request.prepare(NEW_MEMBERS, steps);
    }

    private Orders.Draft change(ChangeMember change, WriteRequest request) {
        Version<Borrower> current = kit.dossiers().get(change.id(), Borrower.class);
        Borrower changed = new Borrower(current.value().name(), current.value().street(), change.iban(), change.fee());
        return request.prepare(CHANGE, kit.dossiers().adoption(request.draft(current.revise(changed))));
    }

    private static List<Note> warnings(Orders.Content order) {
        return order.adoptions(Borrower.class).stream()
                .map(adoption -> Note.warning(
                        "OtherAccount", "name", adoption.after().value().name()))
                .toList();
    }

    private String activate(Activate activate, Request request) {
        return members().stream()
                .filter(listed -> PrintedCode.parse(listed.code()).equals(PrintedCode.parse(activate.code())))
                .map(listed -> listed.member().name())
                .findFirst()
                .orElseThrow(() -> Operation.rejection("UnknownCode", "letters", NEWCOMERS.size()));
    }
}
