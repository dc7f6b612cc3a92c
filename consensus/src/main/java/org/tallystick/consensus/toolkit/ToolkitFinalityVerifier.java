package org.tallystick.consensus.toolkit;

import java.util.List;
import java.util.Optional;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;

/** Verifies a finality certificate of a toolkit engine: a vote set that satisfies the engine's commit rule. */
record ToolkitFinalityVerifier(AbstractEngine engine) implements FinalityVerifier {

    @Override
    public boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures) {
        MessageCodec codec = new MessageCodec(engine, chainId, validators);
        int quorum = engine.faultModel().quorum(validators.size());
        return header.chainId().equals(chainId)
                && codec.decodeCertificate(certificate)
                        .filter(set -> engine.finalizedBlock(set.statement(), set.size(), quorum)
                                .equals(Optional.of(hash)))
                        .filter(set -> signatures.allValid(codec.signatureChecks(set)))
                        .isPresent();
    }

    @Override
    public List<Integer> signers(Hash chainId, ValidatorSet validators, Bytes certificate) {
        return new MessageCodec(engine, chainId, validators)
                .decodeCertificate(certificate)
                .map(set -> List.copyOf(set.signers()))
                .orElse(List.of());
    }
}
