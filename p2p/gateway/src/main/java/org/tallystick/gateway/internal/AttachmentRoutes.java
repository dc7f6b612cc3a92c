package org.tallystick.gateway.internal;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.gateway.internal.Route.Worker;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Disclosure;

/** A person's own data, attachments for those who may read them, and receipts. The register decides who that is. */
record AttachmentRoutes(Ledger ledger) {
    private static final String SCOPE = "personal";
    private static final int PIECE = 1 << 20;

    record HoldingList(List<LedgerAttachments.Holding> holdings) {}

    /** Its small fields, each as a text of JSON with its proof, and the names of its blobs. */
    record AttachmentDocument(Registration entry, List<Disclosure> fields, List<String> blobs) {}

    List<Route> routes() {
        return List.of(
                Route.of(
                        "getMyData GET /v1/me after",
                        SCOPE,
                        Worker.ATTACHMENTS,
                        HoldingList.class,
                        "What is held about the reader, and who has read it: 100 attachments after a commitment",
                        request -> new HoldingList(attachments(request)
                                .about(request.reader, request.find("after").map(Hash::fromHex)))),
                Route.of(
                        "readAttachment GET /v1/attachments/{id} purpose",
                        SCOPE,
                        Worker.ATTACHMENTS,
                        AttachmentDocument.class,
                        "Reads an attachment, and logs that",
                        this::fields),
                Route.of(
                        "readBlob GET /v1/attachments/{id}/{field} purpose piece",
                        SCOPE,
                        Worker.ATTACHMENTS,
                        Route.BYTES,
                        "1 MiB of a field; pieces count from 0, and the last is shorter",
                        this::piece),
                Route.of(
                        "proveErasure GET /v1/proofs/erasures/{order}",
                        SCOPE,
                        Worker.ATTACHMENTS,
                        Route.BYTES,
                        "The receipt of an erasure order",
                        this::receipt));
    }

    private LedgerAttachments attachments(GatewayRequest request) {
        if (request.reader.hash().equals(Hash.ZERO)) {
            throw new HttpProblem(401, "NO_STATEMENT", "personal data is only for a reader that has signed in");
        }
        new DocumentMaker(ledger).decoder(AttachmentsContract.ID.name());
        return ledger.service(LedgerAttachments.class).orElseThrow(() -> HttpProblem.notFound("store for attachments"));
    }

    private LedgerAttachments.OpenAttachment open(GatewayRequest request) {
        return attachments(request)
                .read(
                        Hash.fromHex(request.get("id")),
                        request.reader,
                        request.find("purpose").orElse(""));
    }

    private AttachmentDocument fields(GatewayRequest request) {
        LedgerAttachments.OpenAttachment open = open(request);
        return new AttachmentDocument(
                open.entry(),
                open.parts().stream()
                        .filter(part -> !part.isBlob())
                        .map(part -> open.disclose(part.name()))
                        .toList(),
                open.parts().stream().filter(Part::isBlob).map(Part::name).toList());
    }

    private HttpAnswer piece(GatewayRequest request) throws IOException {
        long piece = request.number("piece", 0, 0, LedgerAttachments.MAX_BYTES / PIECE);
        Part field = open(request).parts().stream()
                .filter(part -> part.name().equals(request.get("field")))
                .findFirst()
                .orElseThrow(() -> HttpProblem.notFound("such field"));
        try (InputStream in = field.content().open()) {
            in.skipNBytes(piece * PIECE);
            return new HttpAnswer(200, Route.BYTES, Bytes.wrap(in.readNBytes(PIECE)), false);
        } catch (EOFException e) {
            throw HttpProblem.notFound("such piece");
        }
    }

    private HttpAnswer receipt(GatewayRequest request) {
        new DocumentMaker(ledger).decoder(AttachmentsContract.ID.name());
        ReceiptOf receipt = new ReceiptOf(request.number("order", 0, 1, Long.MAX_VALUE));
        if (ledger.query(receipt).join().isEmpty()) {
            throw HttpProblem.notFound("order " + receipt.order());
        }
        return new HttpAnswer(
                200, Route.BYTES, ledger.prove(receipt).join().resultOrThrow().toBytes(), false);
    }
}
