package org.tallystick.gateway.internal.routes;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Documents.AttachmentDocument;
import org.tallystick.gateway.internal.response.Documents.HoldingList;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Disclosure;

/** Routes for a data subject's own data, attachments and erasure receipts. The {@code attachments} contract controls access. */
public final class AttachmentRoutes {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long MAX_PIECE_NUMBER = LedgerAttachments.MAX_BYTES / PIECE_BYTES;

    private final Ledger ledger;
    private final ActiveSchemas schemas;

    public AttachmentRoutes(Ledger ledger) {
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
    }

    public List<Route> routes() {
        return List.of(
                personal("/v1/me")
                        .id("getMyData")
                        .summary(
                                "The attachments about the reader, and who has read them: 100 attachments after a commitment")
                        .query("after")
                        .respondJson(HoldingList.class, this::holdings),
                personal("/v1/attachments/{id}")
                        .id("readAttachment")
                        .summary("Reads an attachment, and logs the access")
                        .query("purpose")
                        .respondJson(AttachmentDocument.class, this::fields),
                personal("/v1/attachments/{id}/{field}")
                        .id("readBlob")
                        .summary("A 1 MiB chunk of a field; chunks are numbered from 0, and the last is shorter")
                        .query("purpose", "piece")
                        .respondBytes(this::piece),
                personal("/v1/proofs/erasures/{order}")
                        .id("proveErasure")
                        .summary("The receipt of an erasure order")
                        .respondBytes(this::receipt));
    }

    private static Route.RouteBuilder personal(String path) {
        return Route.get(path).access(RouteAccess.PERSONAL).on(RouteWorker.ATTACHMENTS);
    }

    private HoldingList holdings(AuthorizedRequest request) {
        AccountId reader = signedInReader(request);
        LedgerAttachments attachments = attachments();
        Optional<Hash> after = request.parameters().find("after").map(Hash::fromHex);
        return new HoldingList(attachments.about(reader, after));
    }

    private AttachmentDocument fields(AuthorizedRequest request) {
        LedgerAttachments.OpenAttachment attachment = open(request);
        List<Disclosure> smallFields = new ArrayList<>();
        List<String> blobNames = new ArrayList<>();
        for (Part part : attachment.parts()) {
            if (part.isBlob()) {
                blobNames.add(part.name());
            } else {
                smallFields.add(attachment.disclose(part.name()));
            }
        }
        return new AttachmentDocument(attachment.entry(), smallFields, blobNames);
    }

    private Bytes piece(AuthorizedRequest request) throws IOException {
        long number = request.parameters().number("piece", 0, MAX_PIECE_NUMBER).orElse(0L);
        String name = request.parameters().get("field");
        Part field = open(request).parts().stream()
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow(() -> HttpProblem.notFound("such field"));
        try (InputStream content = field.content().open()) {
            content.skipNBytes(number * PIECE_BYTES);
            return Bytes.wrap(content.readNBytes(PIECE_BYTES));
        } catch (EOFException e) {
            throw HttpProblem.notFound("such piece");
        }
    }

    private Bytes receipt(AuthorizedRequest request) {
        requireContract();
        long order = request.parameters().number("order", 1, Long.MAX_VALUE).orElseThrow();
        ReceiptOf receipt = new ReceiptOf(order);
        if (ledger.query(receipt).join().isEmpty()) {
            throw HttpProblem.notFound("order " + order);
        }
        return ledger.prove(receipt).join().resultOrThrow().toBytes();
    }

    private LedgerAttachments.OpenAttachment open(AuthorizedRequest request) {
        AccountId reader = signedInReader(request);
        LedgerAttachments attachments = attachments();
        Hash commitment = Hash.fromHex(request.parameters().get("id"));
        String purpose = request.parameters().find("purpose").orElse("");
        return attachments.read(commitment, reader, purpose);
    }

    /** Personal data requires authentication even if its scope is public. */
    private static AccountId signedInReader(AuthorizedRequest request) {
        if (request.reader().isEmpty()) {
            throw new HttpProblem(ProblemType.NO_STATEMENT, "personal data requires an authenticated reader");
        }
        return request.reader().get();
    }

    private LedgerAttachments attachments() {
        requireContract();
        return ledger.service(LedgerAttachments.class).orElseThrow(() -> HttpProblem.notFound("store for attachments"));
    }

    private void requireContract() {
        schemas.require(AttachmentsContract.ID.name());
    }
}
