package org.tallystick.gateway.internal.routes;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.Documents.Standing;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The filters of a request for transactions. A transaction must match all of them. Immutable. */
final class TransactionCriteria {
    private static final List<Standing> FINAL_STATUSES =
            List.of(Standing.SUCCEEDED, Standing.REPEATED, Standing.REVERTED, Standing.FAILED);

    private final ActiveSchemas schemas;
    private final Optional<AccountId> sender;
    private final Optional<String> contract;
    private final Optional<String> call;
    private final Optional<Standing> status;

    /** @throws HttpProblem if a filter is repeated or malformed, or names a contract or call that the ledger does not have */
    TransactionCriteria(RequestParameters parameters, Ledger ledger) {
        this.schemas = new ActiveSchemas(ledger);
        this.sender = single(parameters, "account").map(TransactionCriteria::parseAccount);
        this.contract = single(parameters, "contract");
        this.call = single(parameters, "call");
        this.status = single(parameters, "status").map(TransactionCriteria::parseStatus);
        contract.ifPresent(name -> requireContract(name, ledger));
        call.ifPresent(name -> requireCall(name, ledger.state().schemas()));
    }

    private static Optional<String> single(RequestParameters parameters, String name) {
        if (parameters.all(name).size() > 1) {
            throw HttpProblem.malformed("give the parameter " + name + " at most once");
        }
        return parameters.find(name);
    }

    private static AccountId parseAccount(String text) {
        try {
            return AccountId.fromHex(text);
        } catch (IllegalArgumentException e) {
            throw HttpProblem.malformed("account must be an account id of 64 hexadecimal digits");
        }
    }

    private static Standing parseStatus(String text) {
        return FINAL_STATUSES.stream()
                .filter(known -> known.name().equals(text.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> HttpProblem.malformed("status must be one of " + FINAL_STATUSES));
    }

    private static void requireContract(String name, Ledger ledger) {
        ContractId id = new ContractId(name);
        boolean isKnown = ledger.state().schemas().containsKey(name)
                || id.equals(BatchContract.ID)
                || ledger.genesis().lists(id)
                || !ledger.state().versions(id).join().isEmpty();
        if (!isKnown) {
            throw HttpProblem.malformed("the ledger has no contract named " + name);
        }
    }

    private void requireCall(String name, Map<String, SchemaDecoder> decoders) {
        Collection<SchemaDecoder> candidates = contract.isPresent()
                ? Stream.ofNullable(decoders.get(contract.get())).toList()
                : decoders.values();
        boolean isKnown = candidates.stream()
                .flatMap(decoder -> decoder.schema().calls().stream())
                .anyMatch(operation -> operation.type().name().equals(name));
        if (!isKnown) {
            String subject =
                    contract.map(known -> "the contract " + known + " has no").orElse("no contract has a");
            throw HttpProblem.malformed(subject + " call named " + name);
        }
    }

    Optional<AccountId> sender() {
        return sender;
    }

    boolean matches(Transaction body, Receipt receipt) {
        return sender.map(body.sender()::equals).orElse(true)
                && status.map(DocumentMapper.statusOf(receipt.outcome())::equals)
                        .orElse(true)
                && hasMatchingCall(body, receipt);
    }

    /** The contract and the name must be those of the same call. */
    private boolean hasMatchingCall(Transaction body, Receipt receipt) {
        return isMatch(body.contract().name(), body.call())
                || Stream.concat(BatchContract.partsOf(body).stream(), ApprovalsContract.partsOf(body).stream())
                        .anyMatch(part -> isMatch(part.contract(), part.call()))
                || receipt.calls().stream().anyMatch(this::isMatch);
    }

    private boolean isMatch(NestedCall nested) {
        return contract.map(nested.contract().name()::equals).orElse(true)
                && call.map(nested.name()::equals).orElse(true);
    }

    private boolean isMatch(String called, Bytes encoded) {
        return contract.map(called::equals).orElse(true) && (call.isEmpty() || call.equals(nameOf(called, encoded)));
    }

    private Optional<String> nameOf(String called, Bytes encoded) {
        return schemas.tryToRead(called, decoder -> decoder.call(encoded).type().name());
    }
}
