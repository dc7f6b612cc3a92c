package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerService;
import org.tallystick.api.QueryResult;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import tools.jackson.databind.JsonNode;

/** Serves the pages, and hands each request to its {@link Endpoint} if the caller may use it. */
final class TownApplication implements WebApplication, LedgerService {
    private static final Logger LOG = LoggerFactory.getLogger(TownApplication.class);

    private static final int WORKERS = 64;
    private static final int MAX_QUEUED_REQUESTS = 64;
    private static final Duration FIRST_BACKUP_AFTER = Duration.ofHours(1);
    private static final Duration BACKUP_INTERVAL = Duration.ofDays(1);

    /** An {@link Endpoint}, and the object that has it. */
    private record Target(Object owner, Method method) {}

    private final TownNode node;
    private final PrivateKey key;
    private final Map<String, Target> targets = new ConcurrentHashMap<>();
    private final ExecutorService workers = new ThreadPoolExecutor(
            WORKERS, WORKERS, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_QUEUED_REQUESTS));
    private final ScheduledExecutorService background = Executors.newScheduledThreadPool(2);
    private volatile TownService town;

    TownApplication(TownNode node, PrivateKey key) {
        this.node = node;
        this.key = key;
    }

    @Override
    public void start(Ledger ledger) {
        town = new TownService(ledger, key, node.isOperator());
        ledger.chain().subscribe(1, town.books);
        CommonEndpoints common = new CommonEndpoints(town, node);
        addEndpointsOf(common);
        if (node.isOperator()) {
            PaperEndpoints paper = new PaperEndpoints(town);
            addEndpointsOf(paper);
            addEndpointsOf(new PayoutEndpoints(town, new SepaFiles(node.name(), node.iban())));
            addEndpointsOf(new SchemeEndpoints(town));
            addEndpointsOf(new ListImport(town, background));
            addEndpointsOf(new FamilyEndpoints(town));
            addEndpointsOf(new RequestEndpoints(town));
            addEndpointsOf(new TillEndpoints(town, paper));
            background.scheduleWithFixedDelay(
                    () -> backUp(common),
                    FIRST_BACKUP_AFTER.toSeconds(),
                    BACKUP_INTERVAL.toSeconds(),
                    TimeUnit.SECONDS);
        }
    }

    private void addEndpointsOf(Object owner) {
        for (Method method : owner.getClass().getDeclaredMethods()) {
            if (method.isAnnotationPresent(Endpoint.class)) {
                targets.put(method.getName(), new Target(owner, method));
            }
        }
    }

    /** Only logs a failure, since an exception would cancel all later backups. */
    private static void backUp(CommonEndpoints common) {
        try {
            common.backUp();
        } catch (IOException | RuntimeException e) {
            LOG.error("the daily backup failed", e);
        }
    }

    @Override
    public Map<String, URL> files() {
        return TownPages.files();
    }

    @Override
    public CompletableFuture<Bytes> call(String operation, AccountId caller, Bytes json) {
        require(targets.containsKey(operation), "NotFound");
        try {
            return CompletableFuture.supplyAsync(() -> answer(targets.get(operation), caller, json), workers);
        } catch (RejectedExecutionException e) {
            throw new LedgerBusyException((WORKERS + MAX_QUEUED_REQUESTS) + " requests are under way");
        }
    }

    private Bytes answer(Target target, AccountId caller, Bytes json) {
        if (!town.ledger.health().isRunning()) { // an answer from old blocks could be a wrong refusal
            throw new LedgerBusyException("the node is not in step with the others");
        }
        try {
            town.catchUp();
            Caller role = Stream.of(
                            target.method().getAnnotation(Endpoint.class).value())
                    .filter(allowed -> is(caller, allowed))
                    .findFirst()
                    .orElseThrow(() -> new OperationRejectedException("NotSignedIn"));
            if (role == Caller.OFFICER) {
                LOG.info("officer {}: {}", caller, target.method().getName());
            }
            return Bytes.wrap(TownJson.MAPPER.writeValueAsBytes(
                    target.method().invoke(target.owner(), arguments(target.method(), caller, json))));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw forClient(e);
        }
    }

    /** Any trouble of the ledger but a revert may pass, so the client is told to try again. */
    static RuntimeException forClient(Throwable fault) {
        if (fault instanceof InvocationTargetException || fault instanceof CompletionException) {
            return forClient(fault.getCause());
        } else if (fault instanceof RevertedException reverted) {
            return new OperationRejectedException(reverted.code());
        } else if (fault instanceof LedgerException && !(fault instanceof LedgerBusyException)) {
            return new LedgerBusyException(fault.getMessage());
        }
        return fault instanceof RuntimeException known ? known : new IllegalStateException(fault);
    }

    private static Object[] arguments(Method method, AccountId caller, Bytes json) {
        try {
            JsonNode given = TownJson.MAPPER.readTree(json.toArray());
            return Stream.of(method.getParameters())
                    .map(parameter -> argument(parameter, caller, given))
                    .toArray();
        } catch (RuntimeException e) { // its message could quote personal data
            throw new IllegalArgumentException(method.getName() + " needs valid values for "
                    + Stream.of(method.getParameters())
                            .map(Parameter::getName)
                            .filter(name -> !name.equals("caller"))
                            .toList());
        }
    }

    /** Only an {@code Optional} may be missing, and no list may hold a null. */
    private static Object argument(Parameter parameter, AccountId caller, JsonNode given) {
        String name = parameter.getName();
        if (name.equals("caller")) {
            return caller;
        }
        if (!given.hasNonNull(name) && parameter.getType() == Optional.class) {
            return Optional.empty();
        }
        Object value = TownJson.MAPPER.treeToValue(
                given.required(name), TownJson.MAPPER.constructType(parameter.getParameterizedType()));
        return value instanceof List<?> list ? List.copyOf(list) : Objects.requireNonNull(value);
    }

    private boolean is(AccountId caller, Caller role) {
        return switch (role) {
            case ANYONE -> true;
            case OFFICER -> hasRole(caller, IdentityService.OFFICER);
            case AUDITOR -> hasRole(caller, HttpGateway.ROLE);
            case HOLDER -> town.dossiers.byPhone(caller).isPresent();
            case SHOP ->
                town.dossiers.find(caller.hash(), Business.class).isPresent()
                        && town.ask(new MembersContract.OrganisationOf(caller)).isPresent();
        };
    }

    private boolean hasRole(AccountId caller, String role) {
        ContractCodec access = town.ledger.state().codec(AccessContract.RequireRole.class);
        Bytes question = access.encode(new AccessContract.RequireRole(caller, role, "", Amount.ZERO, town.now()));
        return town.ledger.state().query(access.id(), question).join() instanceof QueryResult.Answer;
    }

    @Override
    public void close() {
        workers.shutdownNow();
        background.shutdownNow();
    }
}
