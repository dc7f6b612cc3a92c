package org.tallystick.anchor;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryStorage;

/** A real node with one validator and one governor, whose anchor service has its mandate. */
public final class AnchoredNode {
    private static final PrivateKey GOVERNOR = key(1);

    private AnchoredNode() {}

    public static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, PrivateKey.SEED_SIZE));
    }

    public static Ledger open(AnchorService service) {
        Identity identity = Identity.of(key(2), Optional.of(key(3)));
        Governor governor = new Governor("Delft", AccountCodec.idOf(GOVERNOR.publicKey()), key(4).publicKey());
        Anchors anchors = new Anchors();
        Ledger ledger = new LedgerBuilder()
                .genesis(Genesis.builder("anchored", BftEngine.NAME, Instant.EPOCH)
                        .validator(identity.validator("Delft"))
                        .governance(new Governance(List.of(governor), 1, 1))
                        .contract(AccessContract.ID, 1)
                        .contract(ContractRefs.of(anchors))
                        .build())
                .contract(anchors)
                .identity(identity)
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new BftEngine())
                .service(service)
                .open();
        ledger.ready().join();
        decide(ledger, service.mandate());
        return ledger;
    }

    /** Has the governor decide on a call, and returns the height of its block. */
    public static long decide(Ledger ledger, Call<?> call) {
        EncodedCall encoded = EncodedCall.of(ledger.state().codec(call.getClass()), call);
        Proposal proposal = Proposal.of(ledger.config().epoch(), ledger.now().plusSeconds(3600), List.of(encoded));
        var result = ledger.account(GOVERNOR)
                .callForOutcome(new GovernanceContract.Propose(proposal))
                .join();
        result.resultOrThrow();
        return result.receiptOrThrow().height();
    }

    /** The earliest anchor over a block that has a receipt. */
    public static Optional<Anchors.Anchor> anchorOver(Ledger ledger, long height) {
        return ledger.query(new Anchors.Covering(height, Optional.empty())).join().stream()
                .findFirst()
                .flatMap(number -> ledger.query(new Anchors.EntryOf(number)).join())
                .flatMap(Anchors.Entry::anchor)
                .flatMap(size -> ledger.query(new Anchors.AnchorOf(size)).join());
    }
}
