package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract.BadCheckpoint;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.bridge.BridgeContract.Update;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof;

/** What a relay can put into the files that it hands to the bridge. */
class ProofChecksTest extends BridgeFixture {
    private static final Hash CONFIG = Hash.fromHex("11".repeat(32));

    private static BlockMark mark(long height, int variant, long seconds, boolean endsEpoch) {
        Hash block = Sha256.hash(Bytes.utf8(height + "/" + variant));
        return new BlockMark(height, block, Instant.ofEpochSecond(seconds), CONFIG, endsEpoch);
    }

    private static Bytes flipped(Bytes file, int index) {
        byte[] bytes = file.toArray();
        bytes[index] ^= (byte) 0x80;
        return Bytes.wrap(bytes);
    }

    @Test
    void aCorruptCheckpointRevertsOrIsAnother() {
        Bytes file = delft.checkpoint().toBytes();
        for (int index = 0; index < file.size(); index++) {
            Bytes shorter = file.slice(0, index);
            assertReverts(new BadCheckpoint(), () -> ProofChecks.checkpoint(shorter));
            Bytes changed = flipped(file, index);
            Throwable thrown = catchThrowable(
                    () -> assertThat(ProofChecks.checkpoint(changed).toBytes()).isEqualTo(changed));
            assertThat(thrown == null || thrown instanceof ContractRevert)
                    .as("byte %d: %s", index, thrown)
                    .isTrue();
        }
    }

    @Test
    void aCorruptProofRevertsAndMovesNoClient() throws ContractRevert {
        delft.changeValidators();
        delft.addBlock();
        Bytes file = delft.proveLastBlock(0);
        Client before = client();
        for (int index = 0; index < file.size(); index += 7) {
            Bytes shorter = file.slice(0, index);
            assertRejected(Fault.UNREADABLE, () -> ProofChecks.read(shorter));
            Update update = new Update("delft", flipped(file, index));
            assertThatThrownBy(() -> harness.call(relay, update))
                    .as("byte %d", index)
                    .isInstanceOf(ContractRevert.class);
        }
        assertThat(client()).isEqualTo(before);
    }

    @Test
    void noLedgerIsFollowedWithoutAnEngineThatReadsItsSettings() {
        assertThat(new ProofChecks(parameters -> ProofChecks.NO_ENGINE).canFollow(delft.checkpoint()))
                .isFalse();
        ProofChecks other = new ProofChecks(parameters -> {
            throw new IllegalArgumentException("the settings of another engine");
        });
        assertThat(other.canFollow(delft.checkpoint())).isFalse();
    }

    @Test
    void noBlockOfAProofEscapesTheSearchForAFork() throws ContractRevert {
        Proven<Outbox.Sent> old = delft.emit(letter(1));
        delft.changeValidators();
        delft.addBlock();
        Proof across = ProofChecks.read(delft.proveLastBlock(0));
        BlockHeader ancestor = ProofChecks.read(old.proof()).subject();
        Proof whole = new Proof(
                across.steps(),
                across.attested(),
                across.certificate(),
                Optional.of(new Proof.Ancestor(ancestor, List.of())),
                List.of());

        assertThat(ProofChecks.blocksOf(whole))
                .containsExactly(
                        BlockMark.of(across.steps().get(0).last()),
                        BlockMark.of(across.attested()),
                        BlockMark.of(ancestor));
    }

    @Test
    void blocksOfOneChainAreNoForkInAnyOrderOrTwice() {
        BlockMark first = mark(1, 0, 10, false);
        assertThat(ProofChecks.isFork(List.of())).isFalse();
        assertThat(ProofChecks.isFork(List.of(mark(9, 0, 90, true), first, mark(5, 0, 50, false), first)))
                .isFalse();
    }

    @Test
    void aConflictIsFoundBetweenBlocksThatAreNoNeighbours() {
        BlockMark harmless = mark(1, 0, 10, false);
        BlockMark last = mark(5, 0, 50, true);
        assertThat(List.of(mark(5, 1, 50, true), mark(3, 0, 50, false), mark(6, 0, 60, false)))
                .allMatch(rival -> ProofChecks.isFork(List.of(last, harmless, rival)));
    }
}
