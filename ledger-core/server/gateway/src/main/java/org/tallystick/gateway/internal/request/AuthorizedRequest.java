package org.tallystick.gateway.internal.request;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.JobQueue;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A request that is authorized for its route. Handlers receive only these.
 *
 * @param reader the authenticated account; empty without an access token, and on a public route
 * @param payer the reader if it is its own payer, and otherwise the client's address
 */
public record AuthorizedRequest(
        GatewayRequest head, Optional<AccountId> reader, GatewayPayer payer, RequestProgress progress) {

    /** More values than a body can hold, unless the ledger allows transactions above the default size. */
    private static final int MAX_JSON_VALUES = 150_000;

    /** Creates an unauthenticated request, which is charged to the client's address. */
    public static AuthorizedRequest anonymous(GatewayRequest head, RequestProgress progress) {
        return new AuthorizedRequest(head, Optional.empty(), head.address(), progress);
    }

    public RequestParameters parameters() {
        return head.parameters();
    }

    /** Queues the next step of this request, charged to its payer. */
    public <T> CompletableFuture<T> queue(JobQueue worker, Supplier<T> step) {
        return progress.queue(worker, payer, step);
    }

    /** Parses the body. A body can be taken only once. */
    public JsonNode takeJson() throws MalformedException {
        return JsonText.parse(takeBody(), MAX_JSON_VALUES);
    }

    /**
     * The parts of a body that is a form, by their names. A body can be taken only once.
     *
     * @throws HttpProblem if it is not a form, or has too many parts
     */
    public Map<String, MultipartForm.FormPart> takeForm(int maxParts) {
        String contentType = head.headers().find("content-type").orElse("");
        return MultipartForm.parse(contentType, Bytes.wrap(progress.takeBody()), maxParts);
    }

    /** Like {@link #takeForm}, but also accepts a JSON object with files as Base64 strings. */
    public Map<String, MultipartForm.FormPart> takeFormOrJson(int maxParts, Predicate<String> isFile) {
        return isJson() ? JsonForm.parse(progress.takeBody(), maxParts, isFile) : takeForm(maxParts);
    }

    /** Returns the raw body, regardless of its declared content type. The body can be consumed only once. */
    public Bytes takeBytes() {
        return Bytes.wrap(progress.takeBody());
    }

    /**
     * Returns the raw body. The body can be consumed only once.
     *
     * @throws HttpProblem unless the client has declared it as JSON
     */
    public byte[] takeBody() {
        if (!isJson()) {
            throw new HttpProblem(ProblemType.WRONG_MEDIA_TYPE, "send Content-Type: application/json");
        }
        return progress.takeBody();
    }

    private boolean isJson() {
        String mediaType = head.headers().find("content-type").orElse("").toLowerCase(Locale.ROOT);
        return mediaType.startsWith(MediaTypes.JSON);
    }

    /** Returns the reader that contracts see. For an unauthenticated client it is the zero account, to which no key maps. */
    public AccountId readerForContracts() {
        return reader().orElse(new AccountId(Hash.ZERO));
    }
}
