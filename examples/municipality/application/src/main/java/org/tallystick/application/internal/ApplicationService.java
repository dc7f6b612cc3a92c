package org.tallystick.application.internal;

import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerService;
import org.tallystick.application.Definition;
import org.tallystick.application.DossierContract;
import org.tallystick.application.KitOptions;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.ApplicationDefinition.RegisteredOperation;
import org.tallystick.application.print.PrintFolder;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.Setting;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.LogScope;
import org.tallystick.support.Scheduler;
import org.tallystick.support.Threads;
import org.tallystick.support.ThrottledLogger;

/** Connects an application to a ledger, a projection and a gateway, and owns its threads. Thread-safe. */
public final class ApplicationService implements LedgerService, WebApplication {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ApplicationService.class);
    private static final int WORKERS = OperationDispatcher.WORKERS;
    static final int MAX_WORKERS_PER_KEY = 16; // also the limit across all of a person's keys
    private static final int DOCUMENT_WORKERS = 4;
    private static final int MAX_QUEUED = 1_024;
    private static final int IDLE_SECONDS = 60;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** The contracts of the calls that the kit and its orders add to an application's own. */
    private static final Set<ContractId> AUXILIARY_CONTRACTS = Set.of(
            new DossierContract().id(),
            ApprovalsContract.ID,
            AttachmentsContract.ID,
            MembersContract.ID,
            AccessContract.ID);

    private final RunningKit kit;
    private final ApplicationDefinition definition;
    private final OperationDispatcher dispatcher;
    private final List<BackgroundTask> backgroundTasks = new ArrayList<>();
    private final List<Runnable> taskStarts = new ArrayList<>();
    private final ScheduledThreadPoolExecutor taskThreads = new ScheduledThreadPoolExecutor(1, this::thread);
    private final KeyedTaskScheduler<Hash> orderTasks;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final ThreadPoolExecutor workers;
    private final PerCallerExecutor callerExecutor;
    private final PerCallerExecutor documentExecutor;
    private long erasuresSeen = -1; // confined to the erasure task; negative before its first run

    private ApplicationService(RunningKit kit, ApplicationDefinition definition) {
        this.kit = kit;
        this.definition = definition;
        this.workers = new ThreadPoolExecutor(
                WORKERS, WORKERS, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_QUEUED), this::thread);
        workers.allowCoreThreadTimeOut(true);
        taskThreads.setRemoveOnCancelPolicy(true);
        this.dispatcher = new OperationDispatcher(kit, definition::hasStaffRole, definition::isKnownCaller, workers);
        this.callerExecutor = new PerCallerExecutor(workers, MAX_WORKERS_PER_KEY);
        this.documentExecutor = new PerCallerExecutor(workers, DOCUMENT_WORKERS);
        OrderRunner runner = new OrderRunner(kit, kit.ordersOf(kit.organisation()));
        this.orderTasks = new KeyedTaskScheduler<>(order -> runner.taskOf(order, POLL_INTERVAL), kit::hostTime);
    }

    /** Runs an application's definition, and adds the application to a node that is not open yet. */
    public static void install(NodeApplication.Setup setup, Consumer<Definition> application) {
        NodeApplication.Values values = setup.values();
        String organisation = values.text(KitOptions.ORGANISATION);
        if (organisation.isEmpty()) {
            throw values.wrong(KitOptions.ORGANISATION, "name the organisation that runs this node");
        }
        HttpGateway gateway = setup.gateway()
                .orElseThrow(() -> setup.settings().wrong(Setting.GATEWAY_LISTEN, "the application needs a gateway"));
        SqlProjection projection = setup.projection()
                .orElseThrow(() -> setup.settings().wrong(Setting.PROJECTION, "the application needs the projection"));
        ServiceAccount link = new ServiceAccount(organisation, values);
        String audits = values.text(KitOptions.AUDITS);
        ProjectedSqlTables lists =
                new ProjectedSqlTables(link, projection, new SqlConnections(projection.dataSource()));
        RunningKit kit = new RunningKit(link, audits.isEmpty() ? organisation : audits, gateway::uri, lists);
        ApplicationDefinition definition = new ApplicationDefinition(kit, setup);
        kit.printService().install(definition, PrintFolder.fromSettings(values));
        application.accept(definition);

        ApplicationService service = new ApplicationService(kit, definition);
        service.scheduleTasks();
        projection.alsoErase(TermTable.NAME, TermTable.COMMITMENT, () -> {
            new TermTable(lists.database()).create();
            return null;
        });
        setup.builder().service(service).onErased(order -> service.evict(order.commitments()));
        gateway.publicScope("client").auxiliaryContracts(AUXILIARY_CONTRACTS).application(service);
    }

    private void scheduleTasks() {
        BackgroundTask runner = addTask(
                "execute orders",
                POLL_INTERVAL,
                () -> orderTasks.runRound(kit.ordersOf(kit.organisation()).tracked()));
        new BuiltInOperations(kit, definition, runner::retryNow).register();
        definition.seal();
        add(new ApplicationTask("follow erasures", POLL_INTERVAL, () -> {
            kit.lists().database().closeIdle(); // regardless of the node's health
            return kit.ledger().health().isRunning() && purgeErased();
        }));
        kit.indexes().forEach(index -> {
            BackgroundTask indexer = addTask("index dossiers", POLL_INTERVAL, () -> {
                long wanted = kit.link().counters(index.terms().organisation()).changes();
                boolean isBehind = !index.hasReached(wanted) && index.advance(wanted) < wanted;
                if (!isBehind) {
                    index.review();
                }
                return isBehind;
            });
            taskStarts.add(indexer::wake);
        });
        for (ApplicationDefinition.TaskDefinition repeated : definition.tasks()) {
            addTask("run one of its tasks", repeated.delay(), () -> {
                repeated.task().accept(ServiceClerk.ofTask(kit));
                return false;
            });
        }
    }

    /** Adds a task that runs only while the node is in sync. */
    private BackgroundTask addTask(String name, Duration interval, BooleanSupplier work) {
        return add(
                new ApplicationTask(name, interval, () -> kit.ledger().health().isRunning() && work.getAsBoolean()));
    }

    private BackgroundTask add(ApplicationTask work) {
        BackgroundTask task = work.toBackgroundTask(Scheduler.of(taskThreads), taskThreads);
        backgroundTasks.add(task);
        taskStarts.add(() -> task.start(work.interval()));
        return task;
    }

    /** Only custodians are notified of erasures. A read-only node, such as an auditor's, polls for them here. */
    private boolean purgeErased() {
        dispatcher.recent().expire(kit.now());
        long rounds = kit.query(new CustodianTasksOf(kit.service())).totals().turns();
        for (; erasuresSeen >= 0 && erasuresSeen < rounds; erasuresSeen++) {
            kit.query(new OrderInTurn(erasuresSeen + 1)).ifPresent(order -> evict(order.commitments()));
        }
        erasuresSeen = rounds;
        return false;
    }

    private void evict(List<Hash> commitments) {
        kit.reader().evict(commitments);
        dispatcher.recent().discardResponses();
    }

    private Thread thread(Runnable task) {
        Thread thread = new Thread(LogScope.propagate(task), "tallystick-application");
        thread.setDaemon(true);
        threads.removeIf(old -> old.getState() == Thread.State.TERMINATED);
        threads.add(thread);
        return thread;
    }

    @Override
    public void start(Ledger ledger) {
        definition.jobs().start(this::thread);
        kit.link().start(ledger);
        taskThreads.setCorePoolSize(backgroundTasks.size()); // so that a blocked task delays no other
        taskStarts.forEach(Runnable::run);
    }

    /** Returns the record of each operation, with the roles of its department; these are empty outside a department. */
    public Map<Class<?>, Set<String>> departmentsByOperation() {
        return definition.departmentsByOperation();
    }

    @Override
    public Map<String, URL> files() {
        return definition.publicFiles();
    }

    @Override
    public CompletableFuture<Bytes> call(String name, SignedInCaller caller, Bytes json) {
        RegisteredOperation operation = definition.operation(name).orElseThrow(() -> Operation.rejection("NotFound"));
        try {
            return CompletableFuture.supplyAsync(
                            () -> dispatcher.dispatch(operation, caller, json),
                            task -> callerExecutor.execute(caller.account(), task))
                    .thenCompose(Function.identity());
        } catch (RejectedExecutionException e) {
            throw new LedgerBusyException((WORKERS + MAX_QUEUED) + " requests are in flight");
        }
    }

    /** Document requests are anonymous, so they share one queue. */
    @Override
    public CompletableFuture<Optional<Document>> document(String path) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> renderDocument(path), task -> documentExecutor.execute(kit.service(), task));
        } catch (RejectedExecutionException e) {
            throw new LedgerBusyException((WORKERS + MAX_QUEUED) + " requests are in flight");
        }
    }

    private Optional<Document> renderDocument(String path) {
        if (!kit.ledger().health().isRunning()) { // a stale document could hide a change
            throw new LedgerBusyException("the node is not in sync with the network");
        }
        try {
            return definition.document(path);
        } catch (RuntimeException e) {
            throw kit.exceptionMapper().forCaller("a public document", e, /* isStaff= */ false);
        }
    }

    @Override
    public List<String> warnings() {
        Stream<String> building = kit.indexes().stream()
                .filter(index -> index.lag() > 0)
                .map(index -> "The index of dossiers is being built; " + index.lag() + " changes are left.");
        Stream<String> failing = Stream.concat(
                backgroundTasks.stream().flatMap(task -> task.warning().stream()), orderTasks.warnings().stream());
        Stream<String> waiting = kit.indexes().stream().flatMap(index -> index.warnings().stream());
        return Stream.of(
                        failing,
                        waiting,
                        building,
                        kit.lists().warning().stream(),
                        definition.currentWarnings().stream())
                .flatMap(Function.identity())
                .toList();
    }

    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        backgroundTasks.forEach(BackgroundTask::close);
        taskThreads.shutdownNow();
        workers.shutdownNow();
        definition.jobs().stop();
        threads.forEach(Thread::interrupt);
        if (!Threads.joinAll(List.copyOf(threads), CLOSE_TIMEOUT)) {
            LOG.warn("an application handler did not terminate");
        }
        for (AutoCloseable resource : definition.resources()) {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.warn("failed to close an application resource", ThrottledLogger.withoutMessages(e));
            }
        }
        kit.lists().database().close();
    }
}
