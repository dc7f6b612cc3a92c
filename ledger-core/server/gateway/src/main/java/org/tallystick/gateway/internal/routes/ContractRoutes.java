package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.tallystick.api.Ledger;
import org.tallystick.api.Preview;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.Documents.PreviewDocument;
import org.tallystick.gateway.internal.response.Documents.QueryAnswer;
import org.tallystick.gateway.internal.response.Documents.ReviewDocument;
import org.tallystick.gateway.internal.response.Documents.SchemaList;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The schemas of the contracts, their queries, and previews of proposals. */
public final class ContractRoutes {

    private final Ledger ledger;
    private final ActiveSchemas schemas;
    private final DocumentMapper documents;
    /** Used only on the query worker. */
    private final QueryDeadline deadline;
    /** The active schemas as plain JSON values. Replaced, never mutated. */
    private volatile Map<SchemaDecoder, Object> schemaJsonCache = Map.of();

    /** @param queryTimeout the timeout for contract code */
    public ContractRoutes(Ledger ledger, Duration queryTimeout) {
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
        this.documents = new DocumentMapper(ledger);
        this.deadline = new QueryDeadline(queryTimeout);
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/contracts")
                        .id("listContracts")
                        .summary("The active schemas, with labels and the records of earlier versions")
                        .access(RouteAccess.CLIENT)
                        .on(RouteWorker.BLOCKS)
                        .respondJson(SchemaList.class, request -> schemaList()),
                Route.post("/v1/contracts/{contract}/queries/{name}")
                        .id("query")
                        .summary("Queries a smart contract")
                        .describedForEach(ContractMember.QUERY)
                        .access(RouteAccess.CONTRACT)
                        .on(RouteWorker.QUERIES)
                        .respondJson(QueryAnswer.class, this::query),
                Route.get("/v1/proposals/{id}/preview")
                        .id("previewProposal")
                        .summary("Previews the changes that an open proposal would make now")
                        .query("language")
                        .access(RouteAccess.ALL)
                        .on(RouteWorker.QUERIES)
                        .respondJson(PreviewDocument.class, this::preview));
    }

    /** Returns the timeout that all routes on the query worker share. */
    QueryDeadline deadline() {
        return deadline;
    }

    private SchemaList schemaList() throws MalformedException {
        Collection<SchemaDecoder> active = ledger.state().schemas().values();
        Map<SchemaDecoder, Object> asJson = new HashMap<>(schemaJsonCache);
        asJson.keySet().retainAll(active);
        for (SchemaDecoder decoder : active) {
            if (!asJson.containsKey(decoder)) {
                JsonNode json = JsonText.parse(decoder.schema().toJson());
                asJson.put(decoder, JsonText.valueOf(json));
            }
        }
        schemaJsonCache = asJson;
        return new SchemaList(active.stream().map(asJson::get).toList());
    }

    /** Clears the JSON schema cache. Thread-safe. */
    public void clearSchemaCache() {
        schemaJsonCache = Map.of();
    }

    private QueryAnswer query(AuthorizedRequest request)
            throws MalformedException, InterruptedException, ExecutionException {
        RequestParameters parameters = request.parameters();
        SchemaDecoder decoder = schemas.require(parameters.get("contract"));
        ContractSchema.Operation operation =
                ActiveSchemas.operation(decoder.schema().queries(), parameters.get("name"));
        RecordValue query = (RecordValue) JsonValueReader.read(operation.type(), request.takeJson());
        AccountId reader = request.readerForContracts();
        ContractId contract = decoder.schema().contract();

        String kind = "query " + AccessScope.ofContract(parameters).path();
        QueryResult result =
                deadline.await(kind, () -> ledger.state().asReader(reader).query(contract, decoder.encode(query)));
        if (result instanceof QueryResult.Reverted reverted) {
            String detail = reverted.reason().map(documents::describe).orElse(reverted.message());
            throw HttpProblem.reverted(
                    reverted.code(), detail, reverted.reason().map(documents::revert));
        }
        QueryResult.Answer answer = (QueryResult.Answer) result;
        Object json = ValueJson.write(operation.answer(), decoder.answer(query, answer.value()));
        return new QueryAnswer(answer.at().height(), Optional.ofNullable(json));
    }

    private PreviewDocument preview(AuthorizedRequest request) throws InterruptedException, ExecutionException {
        OpenProposal open = openProposal(Hash.fromHex(request.parameters().get("id")));
        Locale language = ReleaseRoutes.languageOf(request);
        Preview preview = deadline.await("preview", () -> ledger.governance().preview(open.proposal(), language));
        List<String> warnings = preview.validators().stream()
                .flatMap(change -> change.warnings().stream())
                .map(warning -> warning.message())
                .toList();
        List<ReviewDocument> releases = preview.releases().stream()
                .map(review -> ReleaseRoutes.document(
                        review,
                        review.release()
                                .code()
                                .flatMap(hash -> ledger.governance().code(hash).join())))
                .toList();
        return new PreviewDocument(preview.sentences(), preview.obstacle(), preview.changes(), warnings, releases);
    }

    private OpenProposal openProposal(Hash id) {
        return ledger.governance().status().join().stream()
                .flatMap(status -> status.open().stream())
                .filter(proposal -> proposal.id().equals(id))
                .findFirst()
                .orElseThrow(() -> HttpProblem.notFound("open proposal " + id));
    }
}
