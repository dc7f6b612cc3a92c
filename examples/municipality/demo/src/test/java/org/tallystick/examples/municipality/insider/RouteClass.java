package org.tallystick.examples.municipality.insider;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What each route of a gateway can disclose. A route that is not listed here fails {@link ReadRightsCases}. */
enum RouteClass {
    /** No data of a contract, except what its sender already has and the polls, whose record is public. */
    PUBLIC(
            "GET /health/(live|ready)",
            "GET /v1/(genesis|contracts|openapi.json|encoded/ledger|encoded/head)",
            "GET /v1/(position|encoded/positions/[^/]+)",
            "POST /v1/(encoded/)?read-barrier",
            "GET /v1/proofs/(epochs|schemas/[^/]+|history/[^/]+|anchors/[^/]+)",
            "POST /v1/(transactions|checks|packages|encoded/transactions|encoded/submissions|encoded/sequence-proofs|deposits/.+)",
            "\\w+ /relay/.+"),
    /** The sequence numbers and fee estimates of an account. */
    SENDER(
            "GET /v1/(accounts/[^/]+/lanes|encoded/lanes/[^/]+)/[^/]+",
            "POST /v1/(batches|quotes|encoded/quotes|contracts/[^/]+/calls/[^/]+)"),
    /** The node's status, block headers and contract code. */
    HEADERS(
            "GET /v1/(status|blocks|streams/blocks|proofs/blocks/[^/]+)",
            "GET /v1/(contracts/[^/]+/versions|code/[^/]+|code/[^/]+/jar)"),
    /** The data of the contract that the request names. */
    CONTRACT(
            "GET /v1/contracts/[^/]+/(rows|history)/[^/]+",
            "(GET /v1/contracts/[^/]+/history|POST /v1/encoded/history/[^/]+)/[^/]+/value",
            "GET /v1/(proofs/state|proofs/rows)/[^/]+/[^/]+",
            "GET /v1/streams/(events|rows)",
            "POST /v1/(contracts/[^/]+/queries|encoded/(queries|query-batches|history|events)/[^/]+)/[^/]+",
            "POST /v1/encoded/(proofs|query-proofs)"),
    /** The entries of the contract {@code log}, which the town does not use. */
    LOG("GET /v1/proofs/entries/[^/]+"),
    /** Private data, which the town does not use. A dossier is rejected here. */
    PRIVATE_DATA("GET /v1/(private-data|encoded/attachments)/.+"),
    /** The organisations and their nodes, by which a client decides where to send private data. */
    DIRECTORY("GET /v1/(proofs/members|identity/[^/]+)", "POST /v1/encoded/party-proofs"),
    /** Whole transactions. */
    TRANSACTION(
            "GET /v1/transactions",
            "GET /v1/(blocks|transactions|proofs/transactions|proofs/receipts|encoded/transactions)/[^/]+"),
    /** Data of any contract. */
    LEDGER(
            "GET /(metrics|v1/me|v1/accounts/[^/]+(/seen)?|v1/proposals/[^/]+/preview|v1/proofs/erasures/[^/]+)",
            "GET /v1/attachments/.+",
            "POST /v1/encoded/receipts/[^/]+/[^/]+");

    @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
    private final List<String> patterns;

    RouteClass(String... patterns) {
        this.patterns = List.of(patterns);
    }

    /** Classifies a route such as {@code GET /v1/blocks/{block}}. */
    static Optional<RouteClass> of(String route) {
        return Stream.of(values())
                .filter(candidate -> candidate.patterns.stream().anyMatch(route::matches))
                .findFirst();
    }
}
