package org.tallystick.application;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.internal.ApplicationService;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.gateway.WebApplication.Document;
import org.tallystick.node.NodeApplication;

/**
 * An application on the kit: contracts, operations and pages. Extend it, and name the class in
 * {@code META-INF/services/org.tallystick.node.NodeApplication}. {@code ledger-core/docs/reference/application-kit.md} explains it.
 *
 * <p>Its node needs a gateway and a projection. The kit opens the gateway's scope {@code client} to every key.
 */
public abstract class Application implements NodeApplication {
    /** The option that names the organisation which runs the node. */
    public static final String ORGANISATION = "organisation";

    /** The option that names another organisation, whose dossiers, orders and journal the node shows. */
    public static final String AUDITS = "audits";

    /** The option that names the organisation whose node holds the second copy of all dossiers. */
    public static final String SECOND_HOLDER = "second-holder";

    /** The signer of the service's account. */
    public static final String SERVICE = "service";

    /** The option that names the service's first key once another has replaced it, so that {@link Kit#secret} stays the same. */
    public static final String FIRST_SERVICE_KEY = "first-service-key";

    /**
     * Collects the parts of an application, on the thread that starts the node. Its methods throw as those of {@link Operations}.
     */
    public interface Definition extends Operations {
        /** For handlers to keep. */
        Kit kit();

        /** The node, with the application's settings and keys. */
        Setup setup();

        /** Keeps a kind of dossier. */
        void keep(Kind<?> kind);

        /** Prepares and carries out a kind of order. The holders of its roles see all orders. */
        void order(Orders.OrderKind kind);

        /**
         * Adds an index to a table of the projection. It is made before the first list is read.
         *
         * @param columns in lower case, each perhaps followed by {@code " desc"}
         */
        void index(String table, String... columns);

        /** Lets the staff with these roles see all orders and the journal. */
        void oversight(String... roles);

        /**
         * Defines a part that only the staff with some roles oversee. Other staff do not see the orders of those roles' offices,
         * nor the journal's entries for the part's operations, nor before and after of its dossiers. A role counts only if it has
         * {@link #oversight}, or for orders if it signs any.
         *
         * @param part registers the kinds and operations; it defines no further department
         */
        default void department(List<String> roles, Runnable part) {
            part.run();
        }

        /** Keeps handlers that strangers cannot take for the callers that a rule accepts. It is asked only under load. */
        void keepRoomFor(Access callers);

        /** Adds public files to those of the kit, such as {@link Pages#beside}. */
        void files(Map<String, URL> files);

        /**
         * Answers {@code GET /app/public/FOLDER/PATH} for every client and every site, without sign-in. At most four documents are made
         * at once, so keep one that is costly.
         *
         * @param folder lower-case letters and hyphens
         * @param source gets the unchecked path below the folder, and may block; an empty answer is status 404
         */
        void publish(String folder, Function<String, Optional<Document>> source);

        /**
         * Repeats a task on a thread of the kit while the node is in step, with a pause before each run. It may throw. A run that
         * fails with {@code Overtaken} is repeated once without a pause.
         */
        void every(Duration pause, Consumer<Clerk> task);

        /** Adds English sentences, each with its remedy, to the node's health. Asked often and on any thread; must not block. */
        void warnings(Supplier<List<String>> source);

        /** Closes something when the node closes, after all handlers have ended. */
        void onClose(AutoCloseable resource);
    }

    /** For the constructor of a subclass. */
    protected Application() {}

    /** Registers operations, kinds and pages. Called once, before the node starts. */
    protected abstract void define(Definition application);

    /**
     * The roles of the staff. With any, the kit adds the settings, the key and the operations of {@link StaffSignIn}, and that key's
     * rights to the mandate. Leave it empty to install a sign-in yourself.
     */
    protected List<String> staffRoles() {
        return List.of();
    }

    /** Adds to the mandate what the kit cannot know: above all an {@linkplain Mandate#office office}, without which no order runs. */
    protected void amendMandate(Mandate mandate) {}

    /** The application's contracts, beside that of the kit. */
    protected List<Contract<?>> ownContracts() {
        return List.of();
    }

    /** The application's settings, beside those of the kit. */
    protected List<Option> ownOptions() {
        return List.of();
    }

    /** The names of the application's keys, beside {@link #SERVICE}. */
    protected List<String> ownSigners() {
        return List.of();
    }

    @Override
    public final List<Contract<?>> contracts() {
        return joined(List.of(new DossierContract()), ownContracts());
    }

    @Override
    public final List<Option> options() {
        List<Option> ofKit = List.of(
                new Option(ORGANISATION, "", "The name on the ledger of the organisation that runs this node"),
                new Option(AUDITS, "", "The organisation whose orders and journal this node shows, if not its own"),
                new Option(SECOND_HOLDER, "", "The organisation whose node holds the second copy of all dossiers"),
                new Option(
                        FIRST_SERVICE_KEY,
                        "",
                        "The file or device with the service's first key, if it has another now"));
        return joined(hasStaff() ? joined(ofKit, StaffSignIn.OPTIONS) : ofKit, ownOptions());
    }

    @Override
    public final List<String> signers() {
        return joined(hasStaff() ? List.of(SERVICE, StaffSignIn.SIGNER) : List.of(SERVICE), ownSigners());
    }

    @Override
    public final void configure(Setup setup) {
        ApplicationService.install(setup, application -> {
            if (hasStaff()) {
                StaffSignIn.fromSettings(setup.values()).install(application);
            }
            define(application);
        });
    }

    /** {@link Mandate#of}, with the sign-in of the {@link #staffRoles()} and with {@link #amendMandate}. */
    @Override
    public List<Call<?>> mandate(Values values, Ledger ledger) {
        Mandate mandate = Mandate.of(values, ledger);
        if (hasStaff()) {
            mandate.signIn(values, staffRoles().toArray(String[]::new));
        }
        amendMandate(mandate);
        return mandate.calls();
    }

    private boolean hasStaff() {
        return !staffRoles().isEmpty();
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
