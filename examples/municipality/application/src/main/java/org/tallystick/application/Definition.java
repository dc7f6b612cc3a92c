package org.tallystick.application;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.gateway.WebApplication.Document;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.node.NodeApplication;

/**
 * Registers an application's components, on the thread that starts the node. Methods throw the same exceptions as
 * {@link Operations}.
 */
public interface Definition extends Operations {
    /** Returns the kit's services. Handlers may retain the reference. */
    Kit kit();

    /** The node, with the application's settings and keys. */
    NodeApplication.Setup setup();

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

    /**
     * Adds a source of work to the start screen of staff; see {@link WorkQueue}. Orders to approve are listed without one.
     *
     * @param access the rule of the operation that completes the tasks
     * @param source receives the key of a staff member whom the rule accepts. It may block, runs concurrently and without a
     *     request, and is called often, so count in SQL instead of reading every dossier.
     */
    default void pendingTasks(Access access, Function<AccountId, List<PendingTask>> source) {
        kit().workQueue().add(access, source);
    }

    /** Returns the staff roles that the access rules of the operations registered so far name. */
    default Set<String> staffRoles() {
        return Set.of();
    }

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

    /** Returns the roles of each {@link #department} that has been defined so far. */
    default List<Set<String>> departmentRoles() {
        return List.of();
    }

    /**
     * Lets this organisation's staff with a role read contracts at this node's gateway and in its block explorer. By default
     * staff read only the node's status and the block headers. A contract has the data of all organisations that use it, and
     * these reads are not journalled. The rights of several calls add up.
     */
    default void readRights(String role, ContractId... contracts) {}

    /**
     * Sets the application's interceptor.
     *
     * @throws IllegalStateException if it has one already
     */
    void intercept(Interceptor interceptor);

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

    /** Returns the queue for background jobs, which runs 8 at a time and holds 256. Handlers may retain the reference. */
    JobQueue jobs();

    /**
     * Adds a source of health findings, in English and each with its remedy. Called frequently from any thread; must not
     * block. An exception is reported as a warning in place of this source's result.
     */
    void warnings(Supplier<List<String>> source);

    /** Registers a resource to close on node shutdown, after all handlers have finished. */
    void onClose(AutoCloseable resource);
}
