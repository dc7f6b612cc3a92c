package org.tallystick.testkit.sim;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.tallystick.attachments.internal.AttachmentService;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.attachments.CustodianOptions;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.testkit.MockSigner;

/** A simulated attachment custodian: its volume, its operator's settings, and its host's observations. */
public final class SimCustodian {

    private final int machine;
    private final SimCluster cluster;
    private final SimVolume volume;
    private final SplittableRandom salts;
    private final Set<String> declaredLosses = new HashSet<>();
    private final Map<Bytes, Long> signedAt = new HashMap<>(); // scheduler step by signature
    private final Map<Long, Long> notifiedAt = new HashMap<>(); // by order sequence number, in scheduler steps
    private Set<String> storesFor = Set.of(AttachmentRecords.EVERY_ORGANISATION);
    private Duration auditInterval = Duration.ofDays(1);
    private boolean hostFails;
    private long heightAtStart;

    SimCustodian(int machine, SimCluster cluster, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        this.machine = machine;
        this.cluster = cluster;
        this.volume = new SimVolume(cluster.scheduler(), random.nextLong());
        this.salts = random.split();
    }

    /** The custodian's machine number. */
    public int machine() {
        return machine;
    }

    /** Its node's key. */
    public PublicKey key() {
        return cluster.nodeOf(machine).key();
    }

    /** Its node's account. */
    public AccountId account() {
        return AccountCodec.idOf(key());
    }

    /** The custodian's volume and vault. */
    public SimVolume volume() {
        return volume;
    }

    /** The node's attachment service. The node must be up. */
    public AttachmentService service() {
        return cluster.machine(machine)
                .ledger()
                .service(AttachmentService.class)
                .orElseThrow();
    }

    /** Whether its node is up and synchronized. */
    public boolean isRunning() {
        SimMachine node = cluster.machine(machine);
        return node.isUp() && node.ledger().health().isRunning();
    }

    /** Sets the other organisations whose attachments it stores, from its next start. The default is all. */
    public void storeFor(String... organisations) {
        storesFor = Set.of(organisations);
    }

    /** Sets the audit interval; takes effect on the next start. */
    public void auditEvery(Duration interval) {
        auditInterval = interval;
    }

    /** Declares a loss; takes effect on the next start. */
    public void declareLoss(String code) {
        declaredLosses.add(code);
    }

    /** Sets whether the host's erasure listener throws. */
    public void setHostFailing(boolean fails) {
        hostFails = fails;
    }

    /** The setup for a node that starts now. */
    CustodianSetup setup(SimRuntime incarnation) {
        heightAtStart = cluster.checks().head();
        SimVolume.Mount mount = volume.mount(incarnation);
        CustodianOptions options =
                new CustodianOptions(storesFor, auditInterval, declaredLosses, List.of(this::deleteDerivedData));
        return new CustodianSetup(
                mount, mount, new RecordingSigner(), this::nextSalt, options, Optional.empty(), false);
    }

    private Hash nextSalt() {
        byte[] salt = new byte[Hash.SIZE];
        salts.nextBytes(salt);
        return Hash.of(salt);
    }

    private void deleteDerivedData(ErasureOrder order) {
        if (hostFails) {
            throw new IllegalStateException("the simulated host cannot delete what it has derived");
        }
        notifiedAt.putIfAbsent(order.turn(), cluster.scheduler().steps());
    }

    /** The scheduler step at which the host first deleted its derived data for an order; empty if it never did. */
    public Optional<Long> notifiedAt(long turn) {
        return Optional.ofNullable(notifiedAt.get(turn));
    }

    /** The scheduler step at which the node first produced the given signature. */
    public long signedAt(Bytes signature) {
        return signedAt.get(signature);
    }

    /**
     * The height up to which the node must honour orders in any request that it starts serving from now on. It covers the
     * node's own blocks and all blocks from before it started.
     */
    public long mustKnowHeight() {
        SimMachine node = cluster.machine(machine);
        return node.isUp()
                ? Math.max(heightAtStart, node.ledger().head().height())
                : cluster.checks().head();
    }

    /** A signer that records when each signature was created. */
    private final class RecordingSigner implements Signer {

        @Override
        public PublicKey publicKey() {
            return key();
        }

        @Override
        public Bytes sign(byte[] message) {
            Bytes signature = MockSigner.of(key()).sign(message);
            signedAt.putIfAbsent(signature, cluster.scheduler().steps());
            return signature;
        }
    }
}
