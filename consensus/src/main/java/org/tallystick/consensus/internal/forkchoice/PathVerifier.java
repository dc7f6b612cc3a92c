package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;

/** Verifies finality by depth: the block has exactly the required number of valid, sealed blocks on top of it. */
public final class PathVerifier implements FinalityVerifier {
    private final BiFunction<Hash, ValidatorSet, ForkRules> engine;
    private final boolean supportsLightClients;

    /**
     * Creates a verifier that applies the engine's rules for a given chain and validator set.
     *
     * @param supportsLightClients see {@link FinalityVerifier#supportsLightClients}
     */
    public PathVerifier(BiFunction<Hash, ValidatorSet, ForkRules> engine, boolean supportsLightClients) {
        this.engine = engine;
        this.supportsLightClients = supportsLightClients;
    }

    @Override
    public boolean supportsLightClients() {
        return supportsLightClients;
    }

    @Override
    public boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures) {
        ForkRules rules = engine.apply(chainId, validators);
        HeaderPath path;
        try {
            path = HeaderPath.decode(certificate, rules.depth());
        } catch (MalformedException e) {
            return false; // reported through the result
        }
        List<SignatureCheck> seals = new ArrayList<>();
        if (!header.chainId().equals(chainId) || !addSealCheck(rules, header, hash, path.seal(), seals)) {
            return false;
        }
        BlockHeader below = header;
        Hash belowHash = hash;
        for (HeaderPath.Step step : path.above()) {
            if (!follows(chainId, step.header(), below, belowHash)
                    || rules.violation(below, step.header(), step.hash()).isPresent()
                    || !addSealCheck(rules, step.header(), step.hash(), step.seal(), seals)) {
                return false;
            }
            below = step.header();
            belowHash = step.hash();
        }
        return signatures.allValid(seals);
    }

    /** Checks the ledger's header rules that need no execution. */
    private static boolean follows(Hash chainId, BlockHeader header, BlockHeader below, Hash belowHash) {
        return header.chainId().equals(chainId)
                && header.parent().equals(belowHash)
                && header.height() == below.height() + 1
                && header.timestamp() > below.timestamp()
                && header.configHash().equals(below.nextConfigHash());
    }

    /** Adds the signature check for a seal; returns whether the seal is plausible. */
    private static boolean addSealCheck(
            ForkRules rules, BlockHeader header, Hash hash, Bytes seal, List<SignatureCheck> seals) {
        if (!rules.isPlausible(header, hash, seal)) {
            return false;
        }
        rules.sealCheck(header, hash, seal).ifPresent(seals::add);
        return true;
    }
}
