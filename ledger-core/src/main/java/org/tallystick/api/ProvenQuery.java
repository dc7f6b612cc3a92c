package org.tallystick.api;

import org.tallystick.support.Experimental;

/**
 * The result of {@link LedgerState#proveQuery}. Both parts are about the same block.
 *
 * @param proof of the state that the query has read
 * @param result what the ledger's version of the contract returns; of the shorter page, if the proof has one
 */
@Experimental
public record ProvenQuery(ProofResult proof, QueryResult result) {}
