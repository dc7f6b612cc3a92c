package org.tallystick.client;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.api.ProofRequest;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/** Finds the latest block that the gateways prove, and checks that they all prove the same branch. */
final class GatewayHeads {
    private final Function<List<Long>, CompletableFuture<List<Verified>>> askAll;

    /** @param askAll returns each gateway's valid epoch proof, from one checkpoint and with links to these heights */
    GatewayHeads(Function<List<Long>, CompletableFuture<List<Verified>>> askAll) {
        this.askAll = askAll;
    }

    /**
     * Returns a proof that continues those of the other gateways. A gateway that does not show this of its own is ignored.
     *
     * @param heads the first proof of each gateway
     * @return fails with {@link GatewayException} if two proofs conflict
     */
    CompletableFuture<Optional<Verified>> highest(List<Verified> heads) {
        requireOneBranch(heads);
        List<Long> heights = heads.stream()
                .map(GatewayHeads::heightOf)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(ProofRequest.MAX_LINKS - 1) // one is for the checkpoint
                .toList();
        if (heights.size() <= 1) {
            return CompletableFuture.completedFuture(heads.stream().findFirst());
        }
        return askAll.apply(heights).thenCompose(linked -> {
            requireOneBranch(Stream.concat(heads.stream(), linked.stream()).toList());
            return linked.isEmpty()
                    ? highest(heads.stream()
                            .filter(head -> heightOf(head) < heights.get(0))
                            .toList())
                    : CompletableFuture.completedFuture(
                            linked.stream().max(Comparator.comparingLong(GatewayHeads::heightOf)));
        });
    }

    private static long heightOf(Verified verified) {
        return verified.proof().attested().height();
    }

    private static void requireOneBranch(List<Verified> proofs) {
        for (Verified one : proofs) {
            for (Verified other : proofs) {
                requireSameBlock(one, other.proof());
                other.proof().steps().forEach(step -> requireSameEpochEnd(one, step));
            }
        }
    }

    private static void requireSameBlock(Verified one, Proof other) {
        Hash shown = other.blockAt(heightOf(one)).orElse(one.attested());
        if (!shown.equals(one.attested())) {
            throw GatewayException.fork("block " + heightOf(one) + " is both " + one.attested() + " and " + shown);
        }
    }

    /** Former validators can sign a block that links any other, so links alone do not expose them. */
    private static void requireSameEpochEnd(Verified one, EpochTransition end) {
        long epoch = end.next().epoch() - 1;
        boolean outlasts = one.proof().attested().configHash().equals(end.last().configHash())
                && heightOf(one) >= end.last().height()
                && !one.proof().attested().equals(end.last());
        boolean endsElsewhere = one.proof().steps().stream()
                .anyMatch(
                        step -> step.next().epoch() == epoch + 1 && !step.last().equals(end.last()));
        if (outlasts || endsElsewhere) {
            throw GatewayException.fork("epoch " + epoch + " ends with block "
                    + end.last().height() + " on one, and not on the one with block " + heightOf(one));
        }
    }
}
