package org.tallystick.gateway.internal;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One operation of the gateway. Dispatch, access and the OpenAPI document all follow from it.
 *
 * @param id its name in generated clients
 * @param method GET or POST
 * @param path in parts, with parameters in braces
 * @param query the names of its optional parameters
 * @param scope what a reader's role must cover, with parameters in braces; or {@link #PUBLIC}
 * @param worker where the handler runs
 * @param answer a record of {@link Documents}, or a media type
 * @param summary for people
 * @param handler does the work
 */
record Route(
        String id,
        String method,
        List<String> path,
        List<String> query,
        String scope,
        Worker worker,
        Object answer,
        String summary,
        Handler handler) {
    static final String PUBLIC = "public";
    static final String ALL = "";
    static final String CLIENT = "client";
    static final String APP = "/app/";
    static final String BYTES = "application/octet-stream";
    static final String CONTRACT = "contracts/{contract}/{name}";

    /** Each has a thread, so that a slow database or contract delays only its own kind of request. */
    enum Worker {
        /** The handler does not block. */
        NONE,
        /** For a handler that does not block, when it has a large body to parse. */
        BODIES,
        BLOCKS,
        QUERIES,
        LISTS,
        ATTACHMENTS
    }

    interface Handler {
        /** Returns a document, an {@link HttpAnswer}, an {@link EventFeed.Wanted}, or a future of one. */
        Object handle(GatewayRequest request) throws Exception;
    }

    /** From a line such as {@code getBlock GET /v1/blocks/{block} from limit}. */
    static Route of(String line, String scope, Worker worker, Object answer, String summary, Handler handler) {
        List<String> words = List.of(line.split(" "));
        return new Route(
                words.get(0),
                words.get(1),
                List.of(words.get(2).split("/")),
                words.subList(3, words.size()),
                scope,
                worker,
                answer,
                summary,
                handler);
    }

    boolean matches(String[] parts) {
        return parts.length == path.size()
                && IntStream.range(0, parts.length)
                        .allMatch(
                                i -> path.get(i).startsWith("{") || path.get(i).equals(parts[i]));
    }

    /** Gives a request its parameters and its scope. */
    void bind(GatewayRequest request, String[] parts) {
        boolean probe = scope.equals(PUBLIC); // monitors add parameters to get past caches
        if (!probe && !query.containsAll(request.parameters.keySet())) {
            throw new IllegalArgumentException("the parameters of " + id + " are " + query);
        }
        for (int i = 0; i < parts.length; i++) {
            if (path.get(i).startsWith("{")) {
                request.parameters.put(path.get(i).substring(1, path.get(i).length() - 1), List.of(parts[i]));
            }
        }
        request.scope = !scope.equals(CONTRACT)
                ? scope
                : "contracts"
                        + request.find("contract")
                                .map(contract -> part(contract)
                                        + request.find("name").map(Route::part).orElse(""))
                                .orElse("");
    }

    private static String part(String name) {
        if (!name.matches("[A-Za-z0-9.-]{1,64}")) {
            throw new IllegalArgumentException("a name has 1 to 64 letters, digits, points and hyphens");
        }
        return "/" + name;
    }
}
