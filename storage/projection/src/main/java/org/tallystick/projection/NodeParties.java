package org.tallystick.projection;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.Parties;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;

/** The parties to private data that a node belongs or has belonged to, by admission number. Methods block. */
record NodeParties(Ledger ledger) {
    /** Returns the organisation that the node belongs to now. */
    Optional<Long> present() {
        return ledger.query(new MembersContract.AllMembers()).join().organisations().stream()
                .filter(member -> member.nodes().contains(ledger.nodeId()))
                .map(Directory.Organisation::number)
                .findFirst();
    }

    /** Whether the node has ever been a custodian of a party, so that its erasure orders may list it. */
    boolean hasServed(long party) {
        DataClass copies = new DataClass(new Parties(List.of(party)).id(), "");
        return ledger.query(new RulesOf(copies)).join().holders().stream()
                .anyMatch(holder -> holder.node().equals(ledger.nodeId().key()));
    }
}
