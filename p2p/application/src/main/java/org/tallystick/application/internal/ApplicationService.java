package org.tallystick.application.internal;

import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerService;
import org.tallystick.application.Application;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.Blueprint.Registered;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.gateway.WebApplication;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.Setting;
import org.tallystick.projection.SqlProjection;

/** Ties an application to a ledger, a projection and a gateway, and owns its threads. Safe for use by several threads. */
public final class ApplicationService implements LedgerService, WebApplication {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationService.class);
    private static final int WORKERS = OperationDispatcher.WORKERS;
    static final int WORKERS_FOR_A_KEY = 16; // and for all keys of a person together
    private static final int WORKERS_FOR_DOCUMENTS = 4;
    private static final int MAX_QUEUED = 1_024;
    private static final int IDLE_SECONDS = 60;
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final RunningKit kit;
    private final Blueprint blueprint;
    private final OperationDispatcher dispatcher;
    private final List<Chore> chores = new ArrayList<>();
    private final SeparateChores<Hash> orderChores;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final ThreadPoolExecutor workers;
    private final CallerLanes lanes;
    private final CallerLanes documentLane;
    private long erasuresSeen = -1; // only for the thread that tidies; below 0 until its first look

    private ApplicationService(RunningKit kit, Blueprint blueprint) {
        this.kit = kit;
        this.blueprint = blueprint;
        this.workers = new ThreadPoolExecutor(
                WORKERS, WORKERS, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_QUEUED), this::thread);
        workers.allowCoreThreadTimeOut(true);
        this.dispatcher = new OperationDispatcher(kit, blueprint::hasStaffRole, blueprint::isRegular, workers);
        this.lanes = new CallerLanes(workers, WORKERS_FOR_A_KEY);
        this.documentLane = new CallerLanes(workers, WORKERS_FOR_DOCUMENTS);
        OrderRunner runner = new OrderRunner(kit, kit.ordersOf(kit.organisation()));
        this.orderChores = new SeparateChores<>(order -> runner.choreOf(order, PAUSE), kit::now);
    }

    /** Has an application define itself, and adds it to a node that is not open yet. */
    public static void install(NodeApplication.Setup setup, Consumer<Application.Definition> application) {
        NodeApplication.Values values = setup.values();
        String organisation = values.text(Application.ORGANISATION);
        if (organisation.isEmpty()) {
            throw values.wrong(Application.ORGANISATION, "name the organisation that runs this node");
        }
        HttpGateway gateway = setup.gateway()
                .orElseThrow(() -> setup.settings().wrong(Setting.GATEWAY_LISTEN, "the application needs a gateway"));
        SqlProjection projection = setup.projection()
                .orElseThrow(() -> setup.settings().wrong(Setting.PROJECTION, "the application needs the projection"));
        ServiceLink link = new ServiceLink(organisation, values);
        String audits = values.text(Application.AUDITS);
        SqlLists lists = new SqlLists(link, projection, new SqlConnections(projection.dataSource()));
        RunningKit kit = new RunningKit(link, audits.isEmpty() ? organisation : audits, gateway::uri, lists);
        Blueprint blueprint = new Blueprint(kit, setup);
        application.accept(blueprint);

        ApplicationService service = new ApplicationService(kit, blueprint);
        service.plan();
        projection.alsoErase(TermTable.NAME, TermTable.COMMITMENT, () -> {
            new TermTable(lists.database()).create();
            return null;
        });
        setup.builder().service(service).onErased(order -> service.forget(order.commitments()));
        gateway.publicScope("client").application(service);
    }

    private void plan() {
        Chore runner = addChore(
                "carry out orders",
                PAUSE,
                () -> orderChores.turn(kit.ordersOf(kit.organisation()).followed()));
        new BuiltInOperations(kit, blueprint, runner::wake).register();
        blueprint.seal();
        chores.add(new Chore("follow erasures", PAUSE, () -> {
            kit.lists().database().closeIdle(); // whatever the node's health
            return kit.ledger().health().isRunning() && tidy();
        }));
        kit.indexes()
                .forEach(index -> addChore("index dossiers", PAUSE, () -> {
                            long wanted = kit.link()
                                    .counters(index.terms().organisation())
                                    .changes();
                            boolean isBehind = !index.hasReached(wanted) && index.advance(wanted) < wanted;
                            if (!isBehind) {
                                index.review();
                            }
                            return isBehind;
                        })
                        .wake());
        for (Blueprint.Repeated repeated : blueprint.tasks()) {
            addChore("do one of its tasks", repeated.pause(), () -> {
                repeated.task().accept(ServiceClerk.ofTask(kit));
                return false;
            });
        }
    }

    private Chore addChore(String name, Duration pause, BooleanSupplier work) {
        Chore chore = new Chore(name, pause, () -> kit.ledger().health().isRunning() && work.getAsBoolean());
        chores.add(chore);
        return chore;
    }

    /** Only a holder is told of erasures. A node that merely reads, such as an auditor's, follows them here. */
    private boolean tidy() {
        dispatcher.recent().expire(kit.now());
        long turns = kit.query(new DutiesOf(kit.service())).totals().turns();
        for (; erasuresSeen >= 0 && erasuresSeen < turns; erasuresSeen++) {
            kit.query(new OrderInTurn(erasuresSeen + 1)).ifPresent(order -> forget(order.commitments()));
        }
        erasuresSeen = turns;
        return false;
    }

    private void forget(List<Hash> commitments) {
        kit.reader().forget(commitments);
        dispatcher.recent().forgetAnswers();
    }

    private Thread thread(Runnable task) {
        Thread thread = new Thread(task, "tallystick-application");
        thread.setDaemon(true);
        threads.removeIf(old -> old.getState() == Thread.State.TERMINATED);
        threads.add(thread);
        return thread;
    }

    @Override
    public void start(Ledger ledger) {
        kit.link().start(ledger);
        chores.forEach(chore -> thread(chore).start());
    }

    @Override
    public Map<String, URL> files() {
        return blueprint.publicFiles();
    }

    @Override
    public CompletableFuture<Bytes> call(String name, SignedInCaller caller, Bytes json) {
        Registered operation = blueprint.operation(name).orElseThrow(() -> Operation.refusal("NotFound"));
        try {
            return CompletableFuture.supplyAsync(
                            () -> dispatcher.answer(operation, caller, json),
                            task -> lanes.execute(caller.account(), task))
                    .thenCompose(Function.identity());
        } catch (RejectedExecutionException e) {
            throw new LedgerBusyException((WORKERS + MAX_QUEUED) + " requests are under way");
        }
    }

    /** Readers of documents have no key, so they share one lane. */
    @Override
    public CompletableFuture<Optional<Document>> document(String path) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> makeDocument(path), task -> documentLane.execute(kit.service(), task));
        } catch (RejectedExecutionException e) {
            throw new LedgerBusyException((WORKERS + MAX_QUEUED) + " requests are under way");
        }
    }

    private Optional<Document> makeDocument(String path) {
        if (!kit.ledger().health().isRunning()) { // a document from old blocks could hide a change
            throw new LedgerBusyException("the node is not in step with the others");
        }
        try {
            return blueprint.document(path);
        } catch (RuntimeException e) {
            throw kit.faults().forCaller("a public document", e, /* isStaff= */ false);
        }
    }

    @Override
    public List<String> warnings() {
        Stream<String> building = kit.indexes().stream()
                .filter(index -> index.behind() > 0)
                .map(index -> "The index of dossiers is being built; " + index.behind() + " changes are left.");
        Stream<String> failing = Stream.concat(
                chores.stream().flatMap(chore -> chore.warning().stream()), orderChores.warnings().stream());
        Stream<String> waiting = kit.indexes().stream().flatMap(index -> index.warnings().stream());
        return Stream.of(
                        failing,
                        waiting,
                        building,
                        kit.lists().warning().stream(),
                        blueprint.presentWarnings().stream())
                .flatMap(Function.identity())
                .toList();
    }

    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        workers.shutdownNow();
        threads.forEach(Thread::interrupt);
        if (!SystemRuntime.joinAll(List.copyOf(threads), CLOSE_TIMEOUT)) {
            LOG.warn("a handler of the application has not ended");
        }
        for (AutoCloseable resource : blueprint.resources()) {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.warn("a resource of the application cannot be closed", HandlerFaults.withoutMessages(e));
            }
        }
        kit.lists().database().close();
    }
}
