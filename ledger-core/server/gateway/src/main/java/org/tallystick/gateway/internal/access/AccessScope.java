package org.tallystick.gateway.internal.access;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.gateway.internal.request.RequestParameters;

/**
 * An authorization scope. Scopes form a tree: {@code contracts} covers {@code contracts/token}, and the empty scope covers
 * everything. The operator can make scopes public, and the reader role is granted per scope.
 *
 * @param path slash-separated names
 */
public record AccessScope(String path) {
    /** The role that lets an account read a scope. */
    public static final String READER_ROLE = "reader";

    public static final AccessScope ALL = new AccessScope("");
    public static final AccessScope METRICS = new AccessScope("metrics");
    /** The endpoints needed to submit transactions. */
    public static final AccessScope CLIENT = new AccessScope("client");
    /** Status, block headers and contract code, and the transactions that the {@link TransactionFilter} accepts. */
    public static final AccessScope CHAIN = new AccessScope("chain");
    /** Attachments and erasure receipts. */
    public static final AccessScope PERSONAL = new AccessScope("personal");
    /** The queries, tables and events of all contracts. */
    public static final AccessScope CONTRACTS = new AccessScope("contracts");
    /** The history of all tables. It reveals senders and former values, which {@link #CONTRACTS} does not. */
    public static final AccessScope HISTORY = new AccessScope("history");

    private static final Pattern KNOWN_PATHS =
            Pattern.compile("|metrics|client|chain|personal|(contracts|history)(/[^/]+){0,2}");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.-]{1,64}");

    /** The maximum scope length that the {@code access} contract accepts. */
    private static final int MAX_LENGTH_IN_GRANT = 64;

    /**
     * Parses an operator-supplied scope.
     *
     * @throws IllegalArgumentException if it cannot match any route
     */
    public static AccessScope parse(String path) {
        if (!KNOWN_PATHS.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    "a scope must be empty, metrics, client, chain, personal, contracts[/CONTRACT[/NAME]], or history[/CONTRACT[/TABLE]], not "
                            + path);
        }
        return new AccessScope(path);
    }

    /**
     * The narrowest scope that covers a request with the parameters {@code contract} and {@code name}. A name without a
     * contract narrows nothing, since every contract can have that name.
     *
     * @throws IllegalArgumentException if either is not a valid name
     */
    public static AccessScope ofContract(RequestParameters parameters) {
        Optional<String> contract = parameters.find("contract");
        if (contract.isEmpty()) {
            return CONTRACTS;
        }
        AccessScope wholeContract = CONTRACTS.child(contract.get());
        return selectedName(parameters).map(wholeContract::child).orElse(wholeContract);
    }

    /** The parameter {@code name}; empty if it is absent or {@code *}, which selects all names. */
    public static Optional<String> selectedName(RequestParameters parameters) {
        return parameters.find("name").filter(name -> !name.equals("*"));
    }

    /**
     * The scope of the history of the table that the parameters {@code contract} and {@code name} select.
     *
     * @throws IllegalArgumentException if either is not a valid name
     */
    public static AccessScope ofHistory(RequestParameters parameters) {
        return HISTORY.child(parameters.get("contract")).child(parameters.get("name"));
    }

    /**
     * The scope that covers all state in a namespace: a contract's, or the ledger's own if the name is empty.
     *
     * @throws IllegalArgumentException if it is not a valid name
     */
    public static AccessScope ofNamespace(String name) {
        return name.isEmpty() ? ALL : CONTRACTS.child(name);
    }

    /**
     * The scopes that together cover all data of a contract: its state and events, and their history.
     *
     * @throws IllegalArgumentException if it is not a valid name
     */
    public static List<AccessScope> allOf(String contract) {
        return List.of(CONTRACTS.child(contract), HISTORY.child(contract));
    }

    private AccessScope child(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a name must have 1 to 64 letters, digits, dots and hyphens");
        }
        return new AccessScope(path + "/" + name);
    }

    /** Whether the other scope equals this one or is nested in it. */
    boolean covers(AccessScope other) {
        return equals(ALL) || equals(other) || other.path.startsWith(path + "/");
    }

    /** This scope, or its nearest ancestor that is short enough for a grant. The same grants cover both. */
    AccessScope grantable() {
        if (path.length() <= MAX_LENGTH_IN_GRANT) {
            return this;
        }
        AccessScope parent = new AccessScope(path.substring(0, path.lastIndexOf('/')));
        return parent.grantable();
    }
}
