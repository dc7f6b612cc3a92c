package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.AnchorEvidence.Lookup;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.Anvil;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.anchor.witness.Witnesses;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Bytes;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.support.AtomicFiles;

/** End to end: a node's checkpoint is anchored on a real Ethereum node, and a verifier accepts the receipt. */
@Timeout(300)
class EthereumAnchorIT {
    private static final String KEY = "0".repeat(63) + "1";
    private static final Bytes ACCOUNT = Bytes.fromHex("7e5f4552091a69125d5dfcb7b8c2659029395bdf");

    @Test
    void aProofCarriesItsAnchorOnEthereum(@TempDir Path directory) throws Exception {
        Path keyFile = Files.writeString(directory.resolve("ethereum.key"), KEY);
        AtomicFiles.restrictToOwner(keyFile);
        try (Anvil anvil = new Anvil(directory)) {
            anvil.fund(ACCOUNT);
            Witness chain = Witnesses.ethereum(
                    "anvil",
                    List.of(anvil.address),
                    Anvil.CHAIN_ID,
                    keyFile,
                    Witnesses.DEFAULT_MAX_COST_GWEI,
                    InstantSource.system());
            AnchorService service = AnchorService.builder(AnchoredNode.key(9), directory.resolve("anchors"))
                    .witness(chain)
                    .poll(Duration.ofMillis(20))
                    .build();
            try (Ledger ledger = AnchoredNode.open(service)) {
                AnchoredProof plain = AnchoredProof.read(ledger.prove(ProofRequest.block(1))
                        .join()
                        .resultOrThrow()
                        .toBytes());

                Lookup lookup = await().atMost(Duration.ofMinutes(2))
                        .pollInterval(Duration.ofMillis(250))
                        .until(
                                () -> {
                                    anvil.mine(1);
                                    service.anchorNow(); // skips the witness's one-slot delay
                                    return plain.findAnchor(ledger);
                                },
                                Lookup.Found.class::isInstance);

                Verified proof = (Verified) ledger.trust()
                        .lightClient(new BftEngine()::finalityVerifier)
                        .verify(plain.proof());
                AnchorVerdict withNode = AnchorVerifier.trusting(WitnessTrust.NONE.withEthereum(anvil.address))
                        .verify(proof, lookup.orElseThrow(), ledger.now());
                assertThat(withNode).isInstanceOf(AnchorVerdict.Witnessed.class);
                assertThat(String.join("\n", withNode.lines())).contains("witnessed by Ethereum chain 31337");
                assertThat(AnchorVerifier.trusting(WitnessTrust.NONE).verify(proof, lookup.orElseThrow(), ledger.now()))
                        .isInstanceOf(AnchorVerdict.Unconfirmed.class);
            }
        }
    }
}
