package org.tallystick.gateway.internal.routes;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Documents.FeeChoice;
import org.tallystick.gateway.internal.response.Documents.QuoteAnswer;
import org.tallystick.gateway.internal.response.Documents.QuoteRequest;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Transaction;
import org.tallystick.schema.FieldType;

/** Estimates fees. A quote simulates the call, so it runs and is charged as a query. */
final class FeeQuotes {
    /** The number of sponsor signatures that an offer allows for. */
    private static final int SPONSOR_SIGNATURES = 3;

    private final Ledger ledger;
    private final ReaderAuthorizer authorizer;

    FeeQuotes(Ledger ledger, ReaderAuthorizer authorizer) {
        this.ledger = ledger;
        this.authorizer = authorizer;
    }

    Route route() {
        return Route.post("/v1/quotes")
                .id("quote")
                .summary("Estimates the fee of an encoded call; empty on a ledger without fees (experimental)")
                .accepts(QuoteRequest.class)
                .access(RouteAccess.CLIENT)
                .on(RouteWorker.QUERIES)
                .respondJson(QuoteAnswer.class, this::quote);
    }

    /** The worker for handlers that call {@link #offer}. */
    RouteWorker workerOfDrafts() {
        return ledger.genesis().economy().isPresent() ? RouteWorker.QUERIES : RouteWorker.BLOCKS;
    }

    private QuoteAnswer quote(AuthorizedRequest request) throws MalformedException {
        Map<String, JsonNode> requested = request.takeJson().object(Set.of("sender", "contract", "call"));
        return new QuoteAnswer(quote(
                request,
                AccountId.fromHex(requested.get("sender").text()),
                new ContractId(requested.get("contract").text()),
                Bytes.fromHex(requested.get("call").text())));
    }

    Optional<Fee.Quote> quote(AuthorizedRequest request, AccountId sender, ContractId contract, Bytes call) {
        authorizer.requireSender(request, sender);
        return ledger.genesis().economy().isEmpty()
                ? Optional.empty()
                : ledger.state()
                        .quoteAs(request.readerForContracts(), sender, contract, call)
                        .join();
    }

    /**
     * Sets the fee and resource limit of a draft, if it needs a fee.
     *
     * @param choice a {@link FeeChoice}, or null
     * @throws HttpProblem when it can cost more than the limit
     */
    void offer(AuthorizedRequest request, Transaction.Builder builder, JsonNode choice, DraftVariation variation)
            throws MalformedException {
        Transaction body = builder.build();
        Optional<Fee.Quote> quote = quote(request, body.sender(), body.contract(), body.call());
        if (quote.isEmpty()) {
            return;
        }
        Fee bound = boundOf(choice);
        int ofSender = ledger.state()
                .keys(body.sender())
                .join()
                .map(AccountRecord::threshold)
                .orElse(1);
        Fee.Quote sized = (body.idempotencyKey().isPresent()
                        ? quote.get().withIdempotencyKey(body.resourceLimit())
                        : quote.get())
                .forSigners(ofSender, bound.sponsor().isPresent() ? SPONSOR_SIGNATURES : 0, body.resourceLimit());
        Fee fee = sized.offer(bound)
                .orElseThrow(() -> HttpProblem.rejected(new Rejection(
                        Rejection.Reason.FEE_TOO_LOW,
                        "the call can cost " + sized.minFee(bound.tip()) + ", above the limit of " + bound.max()
                                + "; raise fee.limit, or wait for a lower price")));
        builder.resourceLimit(variation.resourceLimit(sized.resourceLimit()))
                .fee(variation.fee(fee, sized.minFee(fee.tip())));
    }

    private Fee boundOf(JsonNode choice) throws MalformedException {
        Map<String, JsonNode> chosen = DraftRoutes.members(choice, Set.of(), Set.of("limit", "tip", "sponsor"));
        JsonNode sponsor = chosen.get("sponsor");
        return new Fee(
                chosen.containsKey("limit")
                        ? amount(chosen.get("limit"))
                        : ledger.genesis().economy().orElseThrow().defaultFeeLimit(),
                chosen.containsKey("tip") ? amount(chosen.get("tip")).units() : 0,
                sponsor == null ? Optional.empty() : Optional.of(AccountId.fromHex(sponsor.text())));
    }

    private static Amount amount(JsonNode json) throws MalformedException {
        return (Amount) JsonValueReader.read(FieldType.Basic.AMOUNT, json);
    }
}
