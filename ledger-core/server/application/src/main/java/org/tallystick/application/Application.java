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
 * Base class of an application: smart contracts, operations and a web UI. Register the subclass in
 * {@code META-INF/services/org.tallystick.node.NodeApplication}. See {@code ledger-core/docs/reference/application-kit.md}.
 *
 * <p>Its node needs a gateway and a projection. The kit opens the gateway's scope {@code client} to every key.
 */
public abstract class Application implements NodeApplication {
    /** The option that specifies the organisation operating the node. */
    public static final String ORGANISATION = "organisation";

    /** The option that names another organisation, whose dossiers, orders and journal the node shows. */
    public static final String AUDITS = "audits";

    /** The option that names the second custodian: the organisation whose node stores a replica of all dossiers. */
    public static final String SECOND_CUSTODIAN = "second-holder";

    /** The signer of the service account. */
    public static final String SERVICE = "service";

    /** The option that names the original service key after a key rotation, so that {@link Kit#secret} stays stable. */
    public static final String FIRST_SERVICE_KEY = "first-service-key";

    /**
     * Registers an application's components, on the thread that starts the node. Methods throw the same exceptions as
     * {@link Operations}.
     */
    public interface Definition extends Operations {
        /** Returns the kit's services. Handlers may retain the reference. */
        Kit kit();

        /** The node, with the application's settings and keys. */
        Setup setup();

        /** Registers a kind of dossier. */
        void keep(Kind<?> kind);

        /** Registers a kind of order to prepare and execute. Staff with its roles see all orders. */
        void order(Orders.OrderKind kind);

        /**
         * Adds an index to a projection table. The index is created before the first query.
         *
         * @param columns in lower case, each optionally followed by {@code " desc"}
         */
        void index(String table, String... columns);

        /** Lets the staff with these roles see all orders and the journal. */
        void oversight(String... roles);

        /**
         * Defines a department that only staff with the given roles oversee. Other staff cannot see the orders of those roles'
         * offices, the journal entries of its operations, or the changes to its dossiers. A role applies only if it has
         * {@link #oversight} or, for orders, if it signs any.
         *
         * @param part registers the kinds and operations; must not define a nested department
         */
        default void department(List<String> roles, Runnable part) {
            part.run();
        }

        /** Reserves worker slots for callers that the rule accepts. The rule is evaluated only under load. */
        void reserveCapacityFor(Access callers);

        /** Adds public files, such as those from {@link Pages#beside}, to the application kit's files. */
        void files(Map<String, URL> files);

        /**
         * Serves {@code GET /app/public/FOLDER/PATH} to any client and origin, without authentication. At most four documents
         * are generated concurrently, so cache expensive ones.
         *
         * @param folder lower-case letters and hyphens
         * @param source receives the unvalidated path below the folder, and may block; an empty result is status 404
         */
        void publish(String folder, Function<String, Optional<Document>> source);

        /**
         * Schedules a background task with a fixed delay before each run. It runs on a kit thread while the node is in sync,
         * and may throw. A run that fails with {@code Overtaken} is retried once immediately. Any other failure, including an
         * {@link Error}, is a warning in the node's health until a run succeeds, and doubles a short delay, up to 30 seconds.
         */
        void every(Duration delay, Consumer<Clerk> task);

        /**
         * Adds a source of health warnings, in English and each with its remedy. Called frequently from any thread; must not
         * block.
         */
        void warnings(Supplier<List<String>> source);

        /** Registers a resource to close on node shutdown, after all handlers have finished. */
        void onClose(AutoCloseable resource);
    }

    /** Constructor for subclasses. */
    protected Application() {}

    /** Registers operations, kinds and pages. Called once, before the node starts. */
    protected abstract void define(Definition application);

    /**
     * Returns the staff roles. If there are any, the kit adds the settings, key and operations of {@link StaffSignIn}, and adds
     * that key's permissions to the mandate. Leave it empty to install sign-in yourself.
     */
    protected List<String> staffRoles() {
        return List.of();
    }

    /** Adds application-specific grants to the mandate, in particular an {@linkplain Mandate#office office}, which orders require. */
    protected void amendMandate(Mandate mandate) {}

    /** Returns the application's contracts, in addition to the kit's. */
    protected List<Contract<?>> ownContracts() {
        return List.of();
    }

    /** Returns the application's settings, in addition to the kit's. */
    protected List<Option> ownOptions() {
        return List.of();
    }

    /** Returns the names of the application's keys, in addition to {@link #SERVICE}. */
    protected List<String> ownSigners() {
        return List.of();
    }

    @Override
    public final List<Contract<?>> contracts() {
        return concat(List.of(new DossierContract()), ownContracts());
    }

    @Override
    public final List<Option> options() {
        List<Option> kitOptions = List.of(
                new Option(ORGANISATION, "", "The name on the ledger of the organisation that runs this node"),
                new Option(AUDITS, "", "The organisation whose orders and journal this node shows, if not its own"),
                new Option(SECOND_CUSTODIAN, "", "The organisation whose node stores the second copy of all dossiers"),
                new Option(
                        FIRST_SERVICE_KEY,
                        "",
                        "The file or HSM with the original service key, if the key has been rotated"));
        return concat(hasStaff() ? concat(kitOptions, StaffSignIn.OPTIONS) : kitOptions, ownOptions());
    }

    @Override
    public final List<String> signers() {
        return concat(hasStaff() ? List.of(SERVICE, StaffSignIn.SIGNER) : List.of(SERVICE), ownSigners());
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

    /** Extends {@link Mandate#of} with sign-in for the {@link #staffRoles()}, and applies {@link #amendMandate}. */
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

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
