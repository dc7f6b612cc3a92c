package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.TallystickCli;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

class ErasureReceiptIT extends CustodianClusterFixture {
    private static final String NO_RECEIPT = "NOT the whole receipt";

    private String check(long order, UnaryOperator<List<Claim>> change) throws IOException {
        Proof proof = node(TOWN).prove(new ReceiptOf(order)).join().resultOrThrow();
        Path file = Files.write(
                directory.resolve("receipt"),
                new Proof(
                                proof.steps(),
                                proof.attested(),
                                proof.certificate(),
                                proof.ancestor(),
                                change.apply(proof.claims()))
                        .toBytes()
                        .toArray());

        StringWriter out = new StringWriter();
        TallystickCli.run(
                out,
                out,
                "check-proof",
                file.toString(),
                "--accept-one-signer",
                "--trust",
                directory.resolve("genesis.json").toString());
        return out.toString();
    }

    @Test
    void itNamesTheOrderEachWordAndWhoIsMissing() throws IOException {
        Hash id = claim(0);
        cluster.stop(ARCHIVE);
        long order = erase(id);
        awaitMissing(order, "archive");
        assertThat(check(order, all -> all))
                .contains("Still missing: \"archive\".", "by the responsible organisation", id.toHex())
                .containsPattern("\"neighbour\" .* signed on")
                .contains("Verdict: the erasure is NOT complete.");
        assertThat(check(order, all -> all.subList(0, 1)))
                .doesNotContain("has signed")
                .contains(NO_RECEIPT);
        open(ARCHIVE);
        awaitMissing(order);
        assertThat(check(order, all -> all)).startsWith("Every organisation that kept this data has signed");
        assertThat(check(order + 1, all -> all)).contains(NO_RECEIPT);
        until(() -> check(order, all -> withOrder(order + 1, all)).contains(NO_RECEIPT));
    }

    /** The result is rejected if a block has been made since the first claims. */
    private List<Claim> withOrder(long order, List<Claim> claims) {
        Proof other = node(TOWN).prove(new ReceiptOf(order)).join().resultOrThrow();
        return Stream.concat(claims.stream(), other.claims().stream()).toList();
    }

    @Test
    void anOrderThatIsPendingOrCancelledOrHasALostStoreNeverReadsAsDone() throws IOException {
        Hash lost = claim(0);
        Hash stays = claim(0);
        declareLossOfVault(ARCHIVE);
        awaitMissing(erase(lost));
        assertThat(check(1, all -> all))
                .contains("A lost store may still have it, at: \"archive\"", "declared lost on")
                .contains("Verdict: the erasure is NOT complete.")
                .doesNotContain("Every organisation");
        setCancellationHours(48);
        long order = erase(stays);
        assertThat(check(order, all -> all)).startsWith("This order has erased nothing yet");
        cancelOrder(order);
        assertThat(check(order, all -> all)).startsWith("This order was cancelled");
    }
}
