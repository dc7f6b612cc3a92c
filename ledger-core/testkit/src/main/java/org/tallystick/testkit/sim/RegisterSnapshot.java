package org.tallystick.testkit.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.tallystick.contract.Query;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.model.Hash;

/**
 * The register of attachments at the end of a simulated chain.
 *
 * @param machine the node that has told it
 * @param height of the last block
 * @param entries all attachments
 * @param orders those in force, by their turn
 * @param holders the machines that hold the class now
 * @param confirmed for each honest machine, the last turn that it has confirmed
 */
record RegisterSnapshot(
        int machine,
        long height,
        List<Registration> entries,
        List<ErasureOrder> orders,
        List<Integer> holders,
        Map<Integer, Long> confirmed) {

    /** Asks an honest node that has the last block; empty if there is none, or if the chain grows meanwhile. */
    static Optional<RegisterSnapshot> take(SimHolders sim) {
        SimCluster cluster = sim.cluster();
        long height = cluster.checks().head();
        return cluster.running().stream()
                .filter(machine -> machine.ledger().head().height() == height
                        && machine.ledger().health().isRunning())
                .findFirst()
                .map(machine -> read(sim, machine.number(), height))
                .filter(snapshot -> cluster.checks().head() == height);
    }

    private static RegisterSnapshot read(SimHolders sim, int machine, long height) {
        Totals totals = query(sim, machine, new DutiesOf(sim.clerkId())).totals();
        List<Registration> entries = new ArrayList<>();
        while (entries.size() < totals.entries()) {
            entries.addAll(query(sim, machine, new EntriesFrom(entries.size())));
        }
        List<ErasureOrder> orders = LongStream.rangeClosed(1, totals.turns())
                .mapToObj(turn -> query(sim, machine, new OrderInTurn(turn)).orElseThrow())
                .toList();
        ClassRules rules = query(sim, machine, new RulesOf(sim.dataClass()));
        List<Integer> holders = new ArrayList<>();
        Map<Integer, Long> confirmed = new TreeMap<>();
        for (SimHolder holder : sim.all()) {
            confirmed.put(
                    holder.machine(),
                    query(sim, machine, new DutiesOf(holder.account()))
                            .confirmed()
                            .orElse(0L));
            if (rules.isHeldBy(holder.key())) {
                holders.add(holder.machine());
            }
        }
        return new RegisterSnapshot(machine, height, entries, orders, holders, confirmed);
    }

    private static <R> R query(SimHolders sim, int machine, Query<R> query) {
        return sim.await(sim.ask(machine, ledger -> ledger.query(query)));
    }

    /** The attachments that no order has erased. */
    List<Hash> mustStay() {
        return entries.stream()
                .filter(entry -> entry.erasure().isEmpty())
                .map(Registration::commitment)
                .toList();
    }
}
