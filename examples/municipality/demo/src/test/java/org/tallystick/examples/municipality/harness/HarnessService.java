package org.tallystick.examples.municipality.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Access;
import org.tallystick.application.Clerk;
import org.tallystick.application.Definition;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Interceptor;
import org.tallystick.application.Interceptor.Invocation;
import org.tallystick.application.JobQueue;
import org.tallystick.application.Kit;
import org.tallystick.application.Notifications;
import org.tallystick.application.Operation;
import org.tallystick.application.Operations.Handler;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintService;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.demo.FakePrintService;
import org.tallystick.gateway.WebApplication.Document;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication.Setup;

/** Collects what an application defines, and serves it on the test's thread. A revert reaches the caller as a rejection. */
public final class HarnessService implements Definition {
    private final HarnessKit kit;
    private final HarnessValues values;
    private final HarnessPrinter printer = new HarnessPrinter();
    private final Map<Class<?>, Served> operations = new HashMap<>();
    private final Map<Class<?>, Kind<?>> kinds = new HashMap<>();
    private final Map<String, OrderKind> orderKinds = new HashMap<>();
    private final Map<String, Function<String, Optional<Document>>> publications = new HashMap<>();
    private final List<Consumer<Clerk>> tasks = new ArrayList<>();
    private final List<Supplier<List<String>>> warningSources = new ArrayList<>();

    private Interceptor interceptor = Invocation::proceed;

    private record HarnessInvocation(Served served, Object operation, WriteRequest request, Set<Hash> read, Clerk clerk)
            implements Invocation {
        @Override
        public List<Hash> dossiersRead() {
            return List.copyOf(read);
        }

        @Override
        public Object proceed() throws IOException {
            return served.handler().handle(operation, request);
        }
    }

    private record Served(Access access, Handler<Object, WriteRequest, Object> handler) {}

    /** Has no operations yet. */
    public HarnessService(HarnessKit kit) {
        this(kit, Map.of());
    }

    /** The same with values for the application's options. */
    public HarnessService(HarnessKit kit, Map<String, String> options) {
        this.kit = kit;
        this.values = new HarnessValues(options);
        keep(Notifications.KIND);
        keep(DeviceLog.KIND);
        kit.printService().install(this, Optional.of(printer));
    }

    /** Returns the key of the print service, which a mandate must approve before letters can be sent. */
    public static RSAPublicKey printerKey() {
        return new HarnessPrinter().printerKey();
    }

    /** Runs a caller's operation. Any order that it drafts is signed immediately. */
    public <R> R call(AccountId caller, Operation<R> operation) {
        return callFrom(caller.toString(), caller, operation);
    }

    /** The same from an address that keys can share. Otherwise each has its own. */
    @SuppressWarnings("unchecked")
    public <R> R callFrom(String address, AccountId caller, Operation<R> operation) {
        Served served = operations.get(operation.getClass());
        Operation.require(served != null, "NotFound");
        Operation.require(
                served.access().accepts(kit, caller) || served.access().perMinute() > 0, "NotAllowed");
        WriteRequest request = new HarnessRequest(kit, kinds, caller, List.of(address));
        try {
            return (R) interceptor.intercept(new HarnessInvocation(
                    served, operation, request, kit.chain().trackReads(), clerk()));
        } catch (RevertedException e) {
            throw Operation.rejection(e.code());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Approves and runs an order. Returns the reasons of the steps that have failed. */
    public List<String> approve(AccountId approver, Draft order) {
        Content content = content(order);
        new HarnessRequest(kit, kinds, approver, List.of())
                .staff()
                .ifPresent(staff ->
                        orderKinds.get(content.summary().kind()).approverCheck().accept(content, staff));
        kit.orders().approve(approver, order.draftOrder());
        end(order);
        return kit.orders().failures(order.draftOrder());
    }

    /** Rejects an order. */
    public void reject(AccountId rejecter, Draft order) {
        kit.orders().reject(rejecter, order.draftOrder());
        end(order);
    }

    /** What follows an order must be harmless to repeat, so it runs twice. */
    private void end(Draft order) {
        Content content = content(order);
        for (int turn = 0; turn < 2; turn++) {
            orderKinds.get(content.summary().kind()).onEnded().accept(content, clerk());
        }
    }

    /** Returns the current state of an order. */
    public Content content(Draft order) {
        return kit.orders().find(order.draftOrder()).orElseThrow();
    }

    /** The sentences that this node shows with an order now. */
    public List<Note> notes(Draft order) {
        Content content = content(order);
        return orderKinds.get(content.summary().kind()).notes().apply(content);
    }

    /** Runs each repeated task once. */
    public void runTasks() {
        tasks.forEach(task -> task.accept(clerk()));
    }

    /** Runs the print outbox, and returns all letters that the print service has received, oldest first. */
    public List<PostalLetter> letters() {
        kit.printService().deliverQueued(clerk());
        return printer.letters(FakePrintService.senderKeyOf(call(kit.service(), new PrintService.AboutPrinting())));
    }

    /** Acts as the service. */
    public Clerk clerk() {
        return new HarnessRequest(kit, kinds, kit.service(), List.of("service"));
    }

    @Override
    public <R, O extends Operation.Read<R>> void read(Class<O> type, Access access, Handler<O, Request, R> handler) {
        operations.put(type, new Served(access, (asked, request) -> handler.handle(type.cast(asked), request)));
    }

    /** The test must not leave such a read waiting. */
    @Override
    public <R, O extends Operation.Read<R>> void readLater(
            Class<O> type, Access access, Handler<O, Request, CompletableFuture<R>> handler) {
        read(
                type,
                access,
                (asked, request) ->
                        Objects.requireNonNull(handler.handle(asked, request).getNow(null), "it waits"));
    }

    @Override
    public <R, O extends Operation.Write<R>> void write(
            Class<O> type, Access access, Handler<O, WriteRequest, R> handler) {
        operations.put(type, new Served(access, (wish, request) -> handler.handle(type.cast(wish), request)));
    }

    @Override
    public Kit kit() {
        return kit;
    }

    /** It has only the values. */
    @Override
    public Setup setup() {
        return new Setup(null, values, null, Optional.empty(), Optional.empty());
    }

    @Override
    public void intercept(Interceptor added) {
        interceptor = added;
    }

    @Override
    public void keep(Kind<?> kind) {
        kinds.put(kind.type(), kind);
    }

    @Override
    public void order(OrderKind kind) {
        orderKinds.put(kind.name(), kind);
    }

    @Override
    public void every(Duration pause, Consumer<Clerk> task) {
        tasks.add(task);
    }

    /** A job runs before {@code offer} returns. */
    @Override
    public JobQueue jobs() {
        return job -> {
            job.accept(clerk());
            return true;
        };
    }

    @Override
    public void warnings(Supplier<List<String>> source) {
        warningSources.add(source);
    }

    @Override
    public void publish(String folder, Function<String, Optional<Document>> source) {
        publications.put(folder, source);
    }

    /** Returns what an unauthenticated client gets at a path in a published folder. */
    public Optional<Document> document(String folder, String path) {
        return publications.get(folder).apply(path);
    }

    /** Returns the node's health warnings. */
    public List<String> health() {
        return warningSources.stream().flatMap(source -> source.get().stream()).toList();
    }

    @Override
    public void index(String table, String... columns) {}

    @Override
    public void reserveCapacityFor(Access callers) {}

    @Override
    public void oversight(String... roles) {}

    @Override
    public void files(Map<String, URL> files) {}

    @Override
    public void onClose(AutoCloseable resource) {}
}
