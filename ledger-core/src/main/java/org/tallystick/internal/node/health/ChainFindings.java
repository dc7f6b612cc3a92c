package org.tallystick.internal.node.health;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Projection;
import org.tallystick.internal.node.chain.DivergenceStore;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.health.findings.QuotaFindings;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.internal.node.quota.QuotaResolver;
import org.tallystick.internal.node.repair.StoreRepairer;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;

/**
 * Reports on what a node has stored: gaps of consumers, quotas, key history and unreproduced blocks. Thread-safe.
 *
 * @param historyRebuild the finding about a key history that must be rebuilt, if there is one
 */
public record ChainFindings(
        LedgerStore store,
        FinalChain chain,
        StoreRepairer repairer,
        QuotaResolver quotas,
        LedgerClock clock,
        Supplier<Optional<Finding>> historyRebuild,
        DivergenceStore divergences) {
    /** Returns the findings, given the lag of the ledger's projection, if it has one. */
    List<Finding> list(Optional<Projection.Lag> projected) {
        OptionalLong skipped = projected.stream()
                .filter(lag -> lag.blocks() < chain.head().height()) // otherwise it has not read its database
                .mapToLong(Projection.Lag::skippedBlocks)
                .findAny();
        List<Finding> findings = new ArrayList<>(chain.consumers().gaps(skipped, repairer.unavailable()));
        findings.addAll(quotaFindings());
        historyRebuild.get().ifPresent(findings::add);
        divergences.warnings().forEach(block -> findings.add(Findings.unreproduced(block)));
        return findings;
    }

    /** Uses the current time, since quotas also refill while there are no blocks. */
    private List<Finding> quotaFindings() {
        try {
            Instant now = Instant.ofEpochMilli(clock.now());
            return QuotaFindings.of(quotas.ofOrganisations(chain.head()).stream()
                    .map(use -> use.refilledAt(now))
                    .toList());
        } catch (StorageException e) {
            return List.of(); // another finding reports the cause
        }
    }

    List<String> storeWarnings() {
        return store.warnings();
    }
}
