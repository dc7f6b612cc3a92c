package org.tallystick.bridge;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.tallystick.bridge.BridgeContract.BadCheckpoint;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.bridge.BridgeContract.KnownBlock;
import org.tallystick.bridge.BridgeContract.ProofRejected;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.consensus.FinalityVerifier;

/** Runs the {@link LightClient} inside a call, with metered signature checks, and maps rejections to reverts. */
record ProofChecks(Function<Parameters, FinalityVerifier> finality) {
    static final FinalityVerifier NO_ENGINE = new FinalityVerifier() {
        @Override
        public boolean isFinal(
                Hash chainId,
                ValidatorSet validators,
                BlockHeader header,
                Hash hash,
                Bytes certificate,
                SignatureVerifier signatures) {
            return false;
        }

        @Override
        public boolean supportsLightClients() {
            return false;
        }
    };

    static Checkpoint checkpoint(Bytes file) throws ContractRevert {
        try {
            return Checkpoint.read(file);
        } catch (MalformedException e) {
            throw new ContractRevert(new BadCheckpoint());
        }
    }

    /** Parses a proof file without verifying it. */
    static Proof read(Bytes file) throws ContractRevert {
        try {
            return Proof.read(file);
        } catch (MalformedException e) {
            throw new ContractRevert(new ProofRejected(Fault.UNREADABLE));
        }
    }

    boolean canFollow(Checkpoint checkpoint) {
        try {
            return finality.apply(checkpoint.config().parameters()).supportsLightClients();
        } catch (IllegalArgumentException settingsOfAnotherEngine) {
            return false;
        }
    }

    /** Verifies a proof at the current block time. Recoveries are not accepted. */
    VerificationResult.Verified verify(CallContext context, Checkpoint trusted, Proof proof) throws ContractRevert {
        VerificationResult result = LightClient.at(trusted, finality)
                .acceptingUnlinkedHistory() // a bridge reads no history claim
                .at(context.timestamp())
                .with((key, message, signature) -> context.verify(key, Bytes.wrap(message), signature))
                .verify(proof);
        if (result instanceof VerificationResult.Rejected rejected) {
            throw new ContractRevert(new ProofRejected(faultOf(rejected.reason())));
        }
        return (VerificationResult.Verified) result;
    }

    private static Fault faultOf(VerificationResult.Reason reason) {
        return switch (reason) {
            case OTHER_LEDGER -> Fault.OTHER_LEDGER;
            case NOT_FROM_HERE -> Fault.OTHER_EPOCH;
            case RECOVERY_NOT_ACCEPTED -> Fault.RECOVERY;
            case CONTRADICTION -> Fault.CONFLICT;
            case FROM_THE_FUTURE -> Fault.FROM_THE_FUTURE;
            default -> Fault.INVALID;
        };
    }

    /** Returns all blocks in a proof. The first is certified by the validators of the proof's first epoch. */
    static List<BlockMark> blocksOf(Proof proof) {
        List<BlockMark> blocks = new ArrayList<>();
        proof.steps().forEach(step -> blocks.add(BlockMark.of(step.last())));
        blocks.add(BlockMark.of(proof.attested()));
        proof.ancestor().ifPresent(ancestor -> blocks.add(BlockMark.of(ancestor.header())));
        return blocks;
    }

    /** Returns the attested block, and the blocks that the proof shows to be its ancestors. */
    static List<KnownBlock> chainOf(Proof proof) {
        List<KnownBlock> blocks = new ArrayList<>();
        for (BlockHeader header : List.of(proof.attested(), proof.subject())) {
            blocks.add(new KnownBlock(header.height(), HeaderCodec.hash(header)));
        }
        proof.links().forEach(link -> blocks.add(new KnownBlock(link.height(), link.block())));
        return blocks;
    }

    static boolean differAtOneHeight(List<KnownBlock> blocks) {
        Map<Long, Hash> byHeight = new TreeMap<>();
        blocks.forEach(block -> byHeight.put(block.height(), block.block()));
        return blocks.stream().anyMatch(block -> !block.block().equals(byHeight.get(block.height())));
    }

    /** Whether any two blocks conflict. The call size limit keeps their number below 250. */
    static boolean isFork(List<BlockMark> blocks) {
        return blocks.stream().anyMatch(block -> blocks.stream().anyMatch(block::conflictsWith));
    }

    static void require(boolean condition, Reason otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(otherwise);
        }
    }

    static void require(boolean condition, Fault otherwise) throws ContractRevert {
        require(condition, new ProofRejected(otherwise));
    }
}
