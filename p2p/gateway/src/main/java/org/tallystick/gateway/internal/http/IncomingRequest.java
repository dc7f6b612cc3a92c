package org.tallystick.gateway.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.routes.SubmitRoute;
import org.tallystick.gateway.internal.shares.GatewayPlaces;
import org.tallystick.model.Hash;

/**
 * The request of a connection, from the moment that its head has been read. It collects the body, and holds memory for it once
 * the request is admitted. Until then the {@link InboundGate} bounds the body. Only on the connection's thread.
 */
final class IncomingRequest {
    private final HttpRequest head;
    private final RequestProgress progress;
    private final GatewayPlaces.Lease lease;
    private ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int chunks;
    private Optional<AdmittedRequest> admitted = Optional.empty();

    IncomingRequest(HttpRequest head, RequestProgress progress, GatewayPlaces.Lease lease) {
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

    /** The id of the transaction that it has handed to the node. */
    Optional<Hash> transaction() {
        return progress.transaction();
    }

    /** Empty while the {@link Dispatcher} judges the head, and after it has refused. */
    Optional<AdmittedRequest> admitted() {
        return admitted;
    }

    /**
     * Moves the connection, and the body so far, to the payer that the head has shown.
     *
     * @throws HttpProblem when that payer has its share of the memory
     */
    void admit(AdmittedRequest request, GatewaySite site) {
        lease.admit(request.request().payer().at(site.ledger()));
        lease.holdBytes(progress.bodySize());
        admitted = Optional.of(request);
    }

    /**
     * Adds a chunk to the body.
     *
     * @throws HttpProblem when the request may have no body, or its body is too large or has too many chunks
     */
    void append(ByteBuf chunk, int maxBodyBytes) {
        int newSize = body.size() + chunk.readableBytes();
        chunks++;
        if (chunk.isReadable() && !head.method().equals(HttpMethod.POST)) {
            throw HttpProblem.malformed("only a POST has a body");
        }
        // Both are halved, which doubles the free pieces: the decoder splits a chunk that spans two reads.
        if (InboundGate.areTooManyPieces(chunks / 2, body.size() / 2)) {
            throw InboundGate.tooManyPieces();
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

    /** Hands the whole body over to the handler's side. */
    void completeBody() {
        progress.setBody(body.toByteArray());
        dropBody();
    }

    /** A transaction that the node has got may still become final, so its outcome is indeterminate and not a failure. */
    void giveUp(String detail) {
        HttpAnswer answer = transaction()
                .map(id -> SubmitRoute.indeterminate(id, detail))
                .orElseGet(() -> HttpProblem.timeout(detail).answer());
        progress.reply().complete(answer);
    }

    /** Frees the buffer of the body. */
    void dropBody() {
        body = new ByteArrayOutputStream(0);
    }
}
