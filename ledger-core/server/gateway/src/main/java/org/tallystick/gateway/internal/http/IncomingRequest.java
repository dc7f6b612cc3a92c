package org.tallystick.gateway.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.SubmitRoute;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.model.Hash;

/**
 * A connection's current request, once its head has been read. Buffers the body, and reserves memory for it after admission;
 * until then the {@link InboundLimiter} limits it. Confined to the connection's thread.
 */
final class IncomingRequest {
    private final HttpRequest head;
    private final RequestProgress progress;
    private final GatewayCapacity.Lease lease;
    private ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int chunks;
    private Optional<AdmittedRequest> admitted = Optional.empty();
    private List<RequestProgress> parts = List.of();

    IncomingRequest(HttpRequest head, RequestProgress progress, GatewayCapacity.Lease lease) {
        this.head = head;
        this.progress = progress;
        this.lease = lease;
    }

    HttpRequest head() {
        return head;
    }

    RequestProgress progress() {
        return progress;
    }

    /** The id of the transaction that this request submitted to the node. */
    Optional<Hash> transaction() {
        return progress.transaction();
    }

    /** Empty while the {@link Dispatcher} checks the head, and after a rejection. */
    Optional<AdmittedRequest> admitted() {
        return admitted;
    }

    /**
     * Charges the connection, and the body so far, to the payer that the head identifies.
     *
     * @throws HttpProblem if that payer has exhausted its memory share
     */
    void admit(AdmittedRequest request, GatewaySite site) {
        lease.admit(request.request().payer().at(site.ledger()));
        lease.holdBytes(progress.bodySize());
        admitted = Optional.of(request);
    }

    /**
     * Adds a chunk to the body.
     *
     * @throws HttpProblem if the request must not have a body, or its body is too large or has too many chunks
     */
    void append(ByteBuf chunk, int maxBodyBytes) {
        int newSize = body.size() + chunk.readableBytes();
        chunks++;
        if (chunk.isReadable() && !head.method().equals(HttpMethod.POST)) {
            throw HttpProblem.malformed("only a POST request may have a body");
        }
        // Both are halved, which doubles the free fragments: the decoder splits a chunk that spans two reads.
        if (InboundLimiter.isTooFragmented(chunks / 2, body.size() / 2)) {
            throw InboundLimiter.tooFragmented();
        }
        if (newSize > maxBodyBytes) {
            throw SizeLimits.tooLarge(maxBodyBytes);
        }
        progress.setBodySize(newSize);
        if (admitted.isPresent()) {
            lease.holdBytes(newSize);
        }
        body.writeBytes(ByteBufUtil.getBytes(chunk));
    }

    /** Passes the complete body to the handler. */
    void completeBody() {
        progress.setBody(body.toByteArray());
        dropBody();
    }

    /** Makes the parts of a shared request time out and end with it. */
    void setParts(List<RequestProgress> parts) {
        this.parts = parts;
    }

    void timeOut(String detail) {
        timeOut(progress, detail);
        parts.forEach(part -> timeOut(part, detail));
    }

    /** A submitted transaction may still be finalised, so its outcome is indeterminate rather than a failure. */
    private static void timeOut(RequestProgress progress, String detail) {
        GatewayResponse response = progress.transaction()
                .map(id -> SubmitRoute.indeterminate(id, detail))
                .orElseGet(() -> HttpProblem.timeout(detail).toResponse());
        progress.reply().complete(response);
    }

    /** Called when the response has been written or the connection has closed. */
    void end() {
        dropBody();
        progress.end();
        parts.forEach(RequestProgress::end);
    }

    /** Frees the buffer of the body. */
    void dropBody() {
        body = new ByteArrayOutputStream(0);
    }
}
