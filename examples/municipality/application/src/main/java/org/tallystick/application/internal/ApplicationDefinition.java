package org.tallystick.application.internal;

import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.application.Access;
import org.tallystick.application.Clerk;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Interceptor;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Operations.Handler;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Pages;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.gateway.WebApplication.Document;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.node.NodeApplication;
import org.tallystick.support.TaskWarnings;

/** Registry of an application's components. Populated on one thread until {@link #seal}, and read-only afterwards. */
final class ApplicationDefinition implements Definition {
    /** An operation with its rule and its handler. The handler of a write gets a {@link WriteRequest}. */
    record RegisteredOperation(
            Class<?> type, boolean isWrite, Access access, Handler<Object, Request, Object> handler) {
        String name() {
            return type.getSimpleName();
        }
    }

    /** A task registered with {@link #every}. */
    record TaskDefinition(Duration delay, Consumer<Clerk> task) {}

    private final RunningKit kit;
    private final NodeApplication.Setup setup;
    private final ServiceJobQueue jobs;
    private final Map<String, RegisteredOperation> operations = new TreeMap<>();
    private final Map<String, URL> files = new TreeMap<>(Pages.ofKit());
    private final Map<String, Function<String, Optional<Document>>> publications = new TreeMap<>();
    private final Set<String> staffRoles = new TreeSet<>();
    private final Set<String> oversightRoles = new TreeSet<>();
    private final Set<String> orderRoles = new TreeSet<>();
    private final List<TaskDefinition> tasks = new ArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<Supplier<List<String>>> warningSources = new ArrayList<>();
    private final List<Access> knownCallers = new ArrayList<>();
    private final Set<String> kinds = new TreeSet<>();
    private final List<Department> departments = new ArrayList<>();
    private Optional<Interceptor> interceptor = Optional.empty();
    private volatile boolean isSealed;

    ApplicationDefinition(RunningKit kit, NodeApplication.Setup setup) {
        this.kit = kit;
        this.setup = setup;
        this.jobs = new ServiceJobQueue(kit);
    }

    @Override
    public <R, O extends Operation.Read<R>> void read(Class<O> type, Access access, Handler<O, Request, R> handler) {
        add(type, false, access, (operation, request) -> handler.handle(type.cast(operation), request));
    }

    @Override
    public <R, O extends Operation.Read<R>> void readLater(
            Class<O> type, Access access, Handler<O, Request, CompletableFuture<R>> handler) {
        add(type, false, access, (operation, request) -> handler.handle(type.cast(operation), request));
    }

    @Override
    public <R, O extends Operation.Write<R>> void write(
            Class<O> type, Access access, Handler<O, WriteRequest, R> handler) {
        add(type, true, access, (operation, request) -> handler.handle(type.cast(operation), (WriteRequest) request));
    }

    private void add(Class<?> type, boolean isWrite, Access access, Handler<Object, Request, Object> handler) {
        requireOpen();
        if (!type.isRecord() || !type.getSimpleName().matches("[A-Za-z0-9]{1,64}")) {
            throw new IllegalArgumentException(type.getName() + " must be a record of at most 64 letters and digits");
        }
        RegisteredOperation operation = new RegisteredOperation(type, isWrite, access, intercepted(handler));
        if (operations.putIfAbsent(operation.name(), operation) != null) {
            throw new IllegalArgumentException("an operation named " + operation.name() + " is already registered");
        }
        staffRoles.addAll(access.staffRoles());
    }

    private Handler<Object, Request, Object> intercepted(Handler<Object, Request, Object> handler) {
        return (operation, request) -> {
            HandlerInvocation invocation = new HandlerInvocation(
                    kit, handler, operation, request, kit.seen().current());
            return interceptor.isPresent() ? interceptor.get().intercept(invocation) : invocation.proceed();
        };
    }

    @Override
    public void intercept(Interceptor added) {
        requireOpen();
        if (interceptor.isPresent()) {
            throw new IllegalStateException("an application has at most one interceptor");
        }
        interceptor = Optional.of(added);
    }

    @Override
    public Kit kit() {
        return kit;
    }

    @Override
    public NodeApplication.Setup setup() {
        return setup;
    }

    @Override
    public void keep(Kind<?> kind) {
        requireOpen();
        kit.dossierKinds().add(kind);
        kinds.add(kind.type().getSimpleName());
    }

    @Override
    public void department(List<String> roles, Runnable part) {
        requireOpen();
        Set<String> earlierKinds = Set.copyOf(kinds);
        Set<String> earlierOperations = Set.copyOf(operations.keySet());
        part.run();
        departments.add(new Department(
                Set.copyOf(roles), without(kinds, earlierKinds), without(operations.keySet(), earlierOperations)));
    }

    @Override
    public List<Set<String>> departmentRoles() {
        return departments.stream().map(Department::roles).toList();
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(name -> !some.contains(name)).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the departments hidden from a staff member. Oversight of one department and a role in another do not combine. May
     * block.
     */
    Department hiddenFrom(AccountId caller) {
        return Department.foreignTo(departments, role -> oversightRoles.contains(role) && kit.hasRole(caller, role));
    }

    /** Like {@link #hiddenFrom}, for orders, which their signers can also see. */
    Department ordersHiddenFrom(AccountId caller) {
        return Department.foreignTo(
                departments,
                role -> (oversightRoles.contains(role) || orderRoles.contains(role)) && kit.hasRole(caller, role));
    }

    boolean isInDepartment(String operation) {
        return departments.stream()
                .anyMatch(department -> department.operations().contains(operation));
    }

    Map<Class<?>, Set<String>> departmentsByOperation() {
        Map<Class<?>, Set<String>> roles = new LinkedHashMap<>();
        operations.values().forEach(operation -> roles.put(operation.type(), Set.of()));
        for (Department department : departments) {
            department
                    .operations()
                    .forEach(name -> roles.put(operations.get(name).type(), department.roles()));
        }
        return roles;
    }

    @Override
    public void readRights(String role, ContractId... contracts) {
        requireOpen();
        setup.gateway().orElseThrow().readerRole(role, kit.organisation(), Set.copyOf(List.of(contracts)));
    }

    @Override
    public void reserveCapacityFor(Access callers) {
        requireOpen();
        knownCallers.add(callers);
    }

    @Override
    public Set<String> staffRoles() {
        return Set.copyOf(staffRoles);
    }

    /** Whether a key currently has a staff role. May block. */
    boolean hasStaffRole(AccountId caller) {
        return staffRoles.stream().anyMatch(role -> kit.hasRole(caller, role));
    }

    boolean isKnownCaller(AccountId caller) {
        return knownCallers.stream().anyMatch(rule -> rule.accepts(kit, caller));
    }

    @Override
    public void order(OrderKind kind) {
        requireOpen();
        kit.add(kind);
        orderRoles.addAll(List.of(kind.role(), kind.approverRole()));
    }

    @Override
    public void index(String table, String... columns) {
        requireOpen();
        kit.lists().index(table, List.of(columns));
    }

    @Override
    public void oversight(String... roles) {
        requireOpen();
        oversightRoles.addAll(List.of(roles));
    }

    @Override
    public void files(Map<String, URL> more) {
        requireOpen();
        files.putAll(more);
    }

    @Override
    public void publish(String folder, Function<String, Optional<Document>> source) {
        requireOpen();
        if (!folder.matches("[a-z-]+") || publications.putIfAbsent(folder, source) != null) {
            throw new IllegalArgumentException(
                    folder + " is taken, or contains characters other than lower-case letters and hyphens");
        }
    }

    /** The document at a path that begins with its folder. May block. */
    Optional<Document> document(String path) {
        String[] parts = path.split("/", 2);
        return Optional.ofNullable(publications.get(parts[0]))
                .flatMap(source -> source.apply(parts.length == 2 ? parts[1] : ""));
    }

    @Override
    public void every(Duration delay, Consumer<Clerk> task) {
        requireOpen();
        if (delay.toMillis() < 1) {
            throw new IllegalArgumentException("a task's delay must be at least one millisecond");
        }
        tasks.add(new TaskDefinition(delay, task));
    }

    @Override
    public ServiceJobQueue jobs() {
        return jobs;
    }

    @Override
    public void warnings(Supplier<List<String>> source) {
        requireOpen();
        warningSources.add(source);
    }

    List<String> currentWarnings() {
        return warningSources.stream()
                .flatMap(source -> TaskWarnings.readFrom("the application", source).stream())
                .toList();
    }

    @Override
    public void onClose(AutoCloseable resource) {
        requireOpen();
        resources.add(resource);
    }

    void seal() {
        isSealed = true;
    }

    private void requireOpen() {
        if (isSealed) {
            throw new IllegalStateException("an application must be defined before its node starts");
        }
    }

    Optional<RegisteredOperation> operation(String name) {
        return Optional.ofNullable(operations.get(name));
    }

    List<String> writes() {
        return operations.values().stream()
                .filter(RegisteredOperation::isWrite)
                .map(RegisteredOperation::name)
                .toList();
    }

    Map<String, URL> publicFiles() {
        return files;
    }

    Set<String> oversightRoles() {
        return oversightRoles;
    }

    Set<String> orderRoles() {
        return orderRoles;
    }

    List<TaskDefinition> tasks() {
        return tasks;
    }

    List<AutoCloseable> resources() {
        return resources;
    }
}
