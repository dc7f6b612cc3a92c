package org.tallystick.testkit.sim.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.spi.consensus.ProposedBlock;

/** The fake ledger of one node in an attack. A block has one transaction, and no state. Only final blocks survive a crash. */
final class AttackLedger {

    /** A final block, with its certificate unless only a descendant has one. */
    private record FinalBlock(ProposedBlock block, Bytes certificate) {}

    private final EngineContext context;
    private final HeaderRule headerRule;
    private final EpochInfo epochInfo;
    private final List<FinalBlock> chain = new ArrayList<>();
    private final Map<Hash, ProposedBlock> valid = new HashMap<>();

    AttackLedger(EngineContext context, HeaderRule headerRule) {
        this.context = context;
        this.headerRule = headerRule;
        epochInfo = new EpochInfo(new LedgerConfig(context.validators(), context.parameters()), 0);
        PublicKey nobody = new PublicKey(SignatureScheme.ED25519, Hash.ZERO.toBytes());
        chain.add(new FinalBlock(block(0, Hash.ZERO, 0, nobody, Bytes.EMPTY, Bytes.EMPTY), Bytes.EMPTY));
    }

    EpochInfo epochInfo() {
        return epochInfo;
    }

    int height() {
        return chain.size() - 1;
    }

    ProposedBlock head() {
        return chain.get(height()).block();
    }

    Bytes headCertificate() {
        return chain.get(height()).certificate();
    }

    void crash() {
        valid.clear();
    }

    void discard(Hash block) {
        valid.remove(block);
    }

    Optional<ProposedBlock> build(Effect.Build request, Bytes transaction, long now) {
        Optional<ProposedBlock> built = find(request.parent())
                .filter(parent -> request.evenIfEmpty() || !request.omitsTransactions())
                .map(parent -> block(
                        parent.header().height() + 1,
                        parent.hash(),
                        Math.max(now, parent.header().timestamp() + 1),
                        context.signer().orElseThrow().publicKey(),
                        request.omitsTransactions() ? Bytes.EMPTY : transaction,
                        request.engineFields()));
        built.ifPresent(block -> valid.put(block.hash(), block));
        return built;
    }

    CheckResult check(ProposedBlock block) {
        BlockHeader header = block.header();
        BlockHeader parent = find(header.parent()).map(ProposedBlock::header).orElse(null);
        if (parent == null) {
            return new CheckResult.UnknownParent();
        }
        if (header.height() != parent.height() + 1
                || header.timestamp() <= parent.timestamp()
                || !header.transactionRoot().equals(Sha256.hash(block.body()))) {
            return new CheckResult.Invalid("wrong height, timestamp or transaction root");
        }
        Optional<String> violation = headerRule.violation(context.validators(), parent, header, block.hash());
        if (violation.isPresent()) {
            return new CheckResult.Invalid(violation.get());
        }
        valid.put(block.hash(), block);
        return new CheckResult.Valid(epochInfo);
    }

    /** Makes a valid block and its ancestors final. Returns false unless it descends from the head. */
    boolean commit(Hash hash, Bytes certificate) {
        List<ProposedBlock> path = pathTo(hash);
        path.forEach(block -> chain.add(new FinalBlock(block, block.hash().equals(hash) ? certificate : Bytes.EMPTY)));
        return !path.isEmpty();
    }

    /** Block sync: copies the final blocks that another ledger has beyond this one, and returns whether there were any. */
    boolean copyFrom(AttackLedger other) {
        return other.height() > height()
                && other.chain.get(height()).block().hash().equals(head().hash())
                && chain.addAll(other.chain.subList(chain.size(), other.chain.size()));
    }

    /** Returns the head, or a valid block that descends from it. */
    Optional<ProposedBlock> find(Hash hash) {
        return hash.equals(head().hash())
                ? Optional.of(head())
                : Optional.ofNullable(valid.get(hash))
                        .filter(block -> !pathTo(hash).isEmpty());
    }

    /** Returns a header that differs only in its transactions. */
    BlockHeader siblingOf(BlockHeader header) {
        return block(
                        header.height(),
                        header.parent(),
                        header.timestamp(),
                        header.proposer(),
                        Bytes.utf8("sibling"),
                        header.engineFields())
                .header();
    }

    private List<ProposedBlock> pathTo(Hash tip) {
        List<ProposedBlock> path = new ArrayList<>();
        for (Hash next = tip;
                !next.equals(head().hash());
                next = path.get(0).header().parent()) {
            if (!valid.containsKey(next)) {
                return List.of();
            }
            path.add(0, valid.get(next));
        }
        return path;
    }

    private ProposedBlock block(
            long height, Hash parent, long timestamp, PublicKey proposer, Bytes body, Bytes engineFields) {
        BlockHeader header = new BlockHeader(
                context.chainId(),
                height,
                parent,
                timestamp,
                proposer,
                body.size() == 0 ? 0 : 1,
                Sha256.hash(body),
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                engineFields);
        return new ProposedBlock(header, HeaderCodec.hash(header), body);
    }
}
