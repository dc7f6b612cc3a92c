package org.tallystick.examples.municipality.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.examples.municipality.TownSubject;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.Booking;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.FailureMode;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Fake financial systems for all demo organisations, served over loopback HTTP and through folders. Thread-safe. */
public final class FakeFinanceServer implements AutoCloseable {
    private static final int THREADS = 8;
    private static final int MAX_REPORTS = 100;
    private static final Duration SLOW_RESPONSE_DELAY = Duration.ofSeconds(2);
    private static final Duration FOLDER_POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, FakeBookkeeper> bookkeepers = new ConcurrentHashMap<>();
    private final HttpServer server;
    private final ScheduledExecutorService threads;
    private final List<BackgroundTask> pollers = new CopyOnWriteArrayList<>();

    /** Starts the server on the given port; 0 picks a free port. */
    public FakeFinanceServer(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        threads = Executors.newScheduledThreadPool(THREADS, task -> {
            Thread thread = new Thread(task, "fake-finance");
            thread.setDaemon(true);
            return thread;
        });
        server.setExecutor(threads);
        server.createContext("/", handler());
        threads.execute(server::start); // so its thread inherits daemon status
    }

    /** The books of an organisation. */
    public FakeBookkeeper of(String organisation) {
        return bookkeepers.computeIfAbsent(organisation, name -> new FakeBookkeeper());
    }

    /** The value of {@code application.books.url} for an organisation. */
    public URI addressOf(String organisation) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + organisation + "/");
    }

    /** Creates a folder for {@code application.books.folder} and starts polling it for the organisation. */
    public void watch(String organisation, Path folder) throws IOException {
        FakeFolderPoller clerk = FakeFolderPoller.in(folder, of(organisation));
        RetryPolicy policy =
                RetryPolicy.of(Backoff.fixed(FOLDER_POLL_INTERVAL), "polls the fake finance system's folder");
        BackgroundTask poller = BackgroundTask.builder(policy, Scheduler.of(threads), threads)
                .startPeriodic(FOLDER_POLL_INTERVAL, clerk::poll);
        pollers.add(poller);
        poller.wake();
    }

    /** Configures every node with agreements. The foundation uses a folder; the others use a URL. */
    void connect(DemoTown region) {
        try {
            for (String name : region.topology().ids()) {
                if (!region.topology().member(name).subjects().contains(TownSubject.AGREEMENTS)) {
                    continue;
                }
                of(name);
                Map<String, String> setting =
                        Map.of("application.books.url", addressOf(name).toString());
                if (name.equals(DemoTown.FOUNDATION)) {
                    Path folder = region.directory().resolve("finance-of-" + name);
                    watch(name, folder);
                    setting = Map.of("application.books.folder", folder.toString());
                }
                DemoTownNode.set(region.home(name), setting);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect the fake financial systems", e);
        }
    }

    /** Sets the failure mode for all organisations. */
    public void setFailureMode(FailureMode mode) {
        bookkeepers.values().forEach(books -> books.setFailureMode(mode));
    }

    /** Returns the number of duplicate deliveries across all organisations. */
    public int receivedTwice() {
        return bookkeepers.values().stream()
                .mapToInt(FakeBookkeeper::receivedTwice)
                .sum();
    }

    private HttpHandler handler() {
        return exchange -> {
            try (exchange) {
                String[] path = exchange.getRequestURI().getPath().split("/", 3);
                byte[] body = exchange.getRequestBody().readAllBytes();
                serve(exchange, of(path[1]), exchange.getRequestMethod() + " " + path[2], body);
            }
        };
    }

    private static void serve(HttpExchange exchange, FakeBookkeeper books, String request, byte[] body)
            throws IOException {
        FailureMode mode = books.failureMode();
        if (mode == FailureMode.SLOW) {
            LockSupport.parkNanos(SLOW_RESPONSE_DELAY.toNanos());
        }
        if (mode == FailureMode.UNAVAILABLE) {
            send(exchange, 503, Map.of());
        } else if (request.startsWith("GET entries/")) {
            String key = request.substring(request.indexOf('/') + 1);
            send(exchange, books.has(key) ? 200 : 404, Map.of("key", key));
        } else if (request.equals("POST entries")) {
            Booking booking = bookingIn(JsonMapper.shared().readTree(body));
            Optional<String> rejection = books.receive(booking);
            if (mode != FailureMode.DROPS_RESPONSES) {
                Map<String, String> response = Map.of("key", booking.text("key"), "reason", rejection.orElse(""));
                send(exchange, rejection.isEmpty() ? 201 : 422, response);
            }
        } else if (request.equals("GET reports")) {
            List<?> oldest = books.unanswered().stream().limit(MAX_REPORTS).toList();
            send(exchange, 200, Map.of("reports", oldest));
        } else if (request.equals("POST answers")) {
            JsonMapper.shared().readTree(body).path("answers").forEach(response -> recordResponse(books, response));
            send(exchange, 200, Map.of());
        } else {
            send(exchange, 404, Map.of());
        }
    }

    static void recordResponse(FakeBookkeeper books, JsonNode response) {
        books.onResponse(response.path("id").asString(), response.path("result").asString());
    }

    private static Booking bookingIn(JsonNode posted) {
        Map<String, byte[]> files = new HashMap<>();
        posted.path("files")
                .forEachEntry(
                        (name, content) -> files.put(name, Base64.getDecoder().decode(content.asString())));
        return new Booking(posted.path("entry"), files);
    }

    /** On a keep-alive connection, this server delays small bodies by 40 ms. */
    private static void send(HttpExchange exchange, int status, Object response) throws IOException {
        byte[] body = JsonMapper.shared().writeValueAsBytes(response);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        pollers.forEach(BackgroundTask::close);
        threads.shutdown();
        try {
            threads.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
    }
}
