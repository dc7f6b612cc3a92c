package org.tallystick.testkit.sim.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.tallystick.contract.Query;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.model.Hash;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCustodian;
import org.tallystick.testkit.sim.SimCustodians;

/**
 * The attachment register at the end of a simulated chain.
 *
 * @param machine the node that was queried
 * @param height of the last block
 * @param entries all attachments
 * @param orders the erasure orders in effect, by sequence number
 * @param custodians the machines that are currently custodians of the class
 * @param confirmed for each honest machine, the last sequence number that it has confirmed
 */
record RegisterSnapshot(
        int machine,
        long height,
        List<Registration> entries,
        List<ErasureOrder> orders,
        List<Integer> custodians,
        Map<Integer, Long> confirmed) {

    /** Queries an honest node that has the last block; empty if there is none, or if the chain grows meanwhile. */
    static Optional<RegisterSnapshot> take(SimCustodians sim) {
        SimCluster cluster = sim.cluster();
        long height = cluster.checks().head();
        return cluster.running().stream()
                .filter(machine -> machine.ledger().head().height() == height
                        && machine.ledger().health().isRunning())
                .findFirst()
                .map(machine -> read(sim, machine.number(), height))
                .filter(snapshot -> cluster.checks().head() == height);
    }

    private static RegisterSnapshot read(SimCustodians sim, int machine, long height) {
        Totals totals = query(sim, machine, new CustodianTasksOf(sim.clerkId())).totals();
        List<Registration> entries = new ArrayList<>();
        while (entries.size() < totals.entries()) {
            entries.addAll(query(sim, machine, new EntriesFrom(entries.size())));
        }
        List<ErasureOrder> orders = LongStream.rangeClosed(1, totals.turns())
                .mapToObj(turn -> query(sim, machine, new OrderInTurn(turn)).orElseThrow())
                .toList();
        ClassRules rules = query(sim, machine, new RulesOf(sim.dataClass()));
        List<Integer> custodians = new ArrayList<>();
        Map<Integer, Long> confirmed = new TreeMap<>();
        for (SimCustodian custodian : sim.all()) {
            confirmed.put(
                    custodian.machine(),
                    query(sim, machine, new CustodianTasksOf(custodian.account()))
                            .confirmed()
                            .orElse(0L));
            if (rules.isHeldBy(custodian.key())) {
                custodians.add(custodian.machine());
            }
        }
        return new RegisterSnapshot(machine, height, entries, orders, custodians, confirmed);
    }

    private static <R> R query(SimCustodians sim, int machine, Query<R> query) {
        return sim.await(sim.request(machine, ledger -> ledger.query(query)));
    }

    /** The attachments that no order has erased. */
    List<Hash> retained() {
        return entries.stream()
                .filter(entry -> entry.erasure().isEmpty())
                .map(Registration::commitment)
                .toList();
    }
}
