package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerAttachments.DepositDraft;
import org.tallystick.api.LedgerAttachments.Deposited;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Blob;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.gateway.internal.reply.Documents.AttachmentValue;
import org.tallystick.gateway.internal.reply.Documents.DepositDocument;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.MultipartForm.FormPart;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.routes.RouteDescription.AnswerFormat;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.DepositShares;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.contract.CopiesLeftException;
import org.tallystick.internal.contract.PersonalParts;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.RecordType;

/**
 * Deposits a personal record in the name of the account that has signed in. One request has all of it, so the gateway keeps
 * nothing between requests, and a load balancer may pick any holder. Thread-safe.
 */
public final class DepositRoute {
    /** The beginning of its path. */
    public static final String PREFIX = "/v1/deposits/";

    /** Less than a third of the gateway's memory, which each tier can always get. */
    public static final int MAX_BODY_BYTES = 8 << 20;

    /** The part with the depositor's contribution to the salts. No field's name begins with an underscore. */
    private static final String RANDOM = "_random";

    // The holders encrypt, copy, sign and write on threads of their own, which is charged at this estimate.
    private static final double HOLDERS_MILLIS = 20;
    private static final double HOLDERS_BYTES_PER_MILLI = 4 << 10;

    private static final int MAX_ORGANISATION_BYTES = 64;

    private final Ledger ledger;
    private final WorkBudgets budgets;
    private final SchemasInForce schemas;
    private final DepositShares shares;

    public DepositRoute(Ledger ledger, WorkBudgets budgets, CacheShares caches) {
        this.ledger = ledger;
        this.budgets = budgets;
        this.schemas = new SchemasInForce(ledger);
        this.shares = new DepositShares(
                commitment -> attachments().isUnnamed(commitment),
                () -> ledger.now().toEpochMilli(),
                caches);
    }

    public Route route() {
        return Route.post(PREFIX + "{contract}/{name}")
                .id("deposit")
                .summary(
                        "Gives a personal record to its holders; put the attachment of the answer into a call within 30 minutes")
                .query("about", "keptFor", "replacing")
                .describedForEach(ContractMember.PERSONAL_RECORD)
                .access(RouteAccess.SIGNED_IN_CLIENT)
                .on(RouteWorker.ATTACHMENTS)
                .answerLater(AnswerFormat.json(DepositDocument.class), this::deposit);
    }

    private CompletableFuture<HttpAnswer> deposit(AuthorizedRequest request) throws MalformedException {
        LedgerAttachments attachments = attachments();
        AccountId sender = request.reader().orElseThrow();
        DepositDraft draft = draftOf(request);
        int bytes = request.progress().bodySize();
        DepositShares.Held held = shares.take(request.payer(), bytes);
        budgets.charge(request.payer(), HOLDERS_MILLIS + bytes / HOLDERS_BYTES_PER_MILLI);
        return CompletableFuture.completedFuture(draft)
                .thenCompose(checked -> attachments.deposit(sender, checked))
                .whenComplete((made, fault) -> finish(held, made, fault))
                .thenApply(DepositRoute::answer);
    }

    /** One of {@code made} and {@code fault} is null. */
    private static void finish(DepositShares.Held held, Deposited made, Throwable fault) {
        if (CopiesLeftException.isCauseOf(fault)) {
            held.finishLeavingCopies();
        } else {
            held.finish(Optional.ofNullable(made).map(stored -> stored.deposit().commitment()));
        }
    }

    private static HttpAnswer answer(Deposited made) {
        return HttpAnswer.json(
                HttpStatus.OK,
                new DepositDocument(made.deposit().commitment(), new AttachmentValue(made.deposit()), made.random()));
    }

    private LedgerAttachments attachments() {
        schemas.require(AttachmentsContract.ID.name());
        return ledger.service(LedgerAttachments.class).orElseThrow(() -> HttpProblem.notFound("store for attachments"));
    }

    private DepositDraft draftOf(AuthorizedRequest request) throws MalformedException {
        RequestParameters parameters = request.parameters();
        PersonalRecord record = recordOf(parameters);
        Optional<String> organisation = parameters.find("keptFor");
        if (Bytes.utf8(organisation.orElse("")).size() > MAX_ORGANISATION_BYTES) {
            throw HttpProblem.malformed("keptFor has at most " + MAX_ORGANISATION_BYTES + " bytes");
        }
        Map<String, FormPart> form = request.takeFormOrJson(RecordType.MAX_FIELDS + 1, record::isBlob);
        Hash random = Optional.ofNullable(form.remove(RANDOM))
                .map(DepositRoute::randomIn)
                .orElse(Hash.ZERO);
        return new DepositDraft(
                record.type().name(),
                record.retentionClass(),
                fieldsOf(record, form),
                parameters.find("about").map(AccountId::fromHex),
                organisation,
                parameters.find("replacing").map(Hash::fromHex),
                random);
    }

    private PersonalRecord recordOf(RequestParameters parameters) {
        ContractSchema schema = schemas.require(parameters.get("contract")).schema();
        String name = parameters.get("name");
        return schema.personalRecord(name)
                .orElseThrow(() -> SchemasInForce.unknownName(
                        name,
                        schema.personal().stream()
                                .map(record -> record.type().name())
                                .toList()));
    }

    private static Hash randomIn(FormPart part) {
        String digits = part.content().size() == 2 * Hash.SIZE ? part.content().toUtf8() : "";
        if (!digits.matches("[0-9a-f]{64}")) {
            throw HttpProblem.malformed(RANDOM + " has 64 hexadecimal digits");
        }
        return Hash.fromHex(digits);
    }

    private static List<Part> fieldsOf(PersonalRecord record, Map<String, FormPart> form) throws MalformedException {
        List<String> names =
                record.type().fields().stream().map(RecordType.Field::name).toList();
        if (!names.containsAll(form.keySet())) {
            throw HttpProblem.malformed(record.type().name() + " has only the fields " + names);
        }
        List<Part> fields = new ArrayList<>();
        for (RecordType.Field field : record.type().fields()) {
            FormPart given = form.get(field.name());
            if (given == null) {
                fields.add(PersonalParts.absent(field));
            } else if (record.isBlob(field.name())) {
                fields.add(new Part(field.name(), true, Blob.of(given.content())));
            } else if (given.isJson()) {
                fields.add(PersonalParts.ofJson(field, given.content()));
            } else {
                fields.add(PersonalParts.ofText(field, given.content()));
            }
        }
        return fields;
    }
}
