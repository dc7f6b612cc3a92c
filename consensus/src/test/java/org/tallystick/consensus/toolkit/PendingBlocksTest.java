package org.tallystick.consensus.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.consensus.toolkit.ToolkitProbe.EPOCH;
import static org.tallystick.consensus.toolkit.ToolkitProbe.GENESIS;
import static org.tallystick.consensus.toolkit.ToolkitProbe.VOTE;
import static org.tallystick.consensus.toolkit.ToolkitProbe.block;
import static org.tallystick.consensus.toolkit.ToolkitProbe.child;
import static org.tallystick.consensus.toolkit.ToolkitProbe.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.consensus.ViewId;

class PendingBlocksTest {
    private static final ProposedBlock FIRST = child(GENESIS, 1);

    private final List<Effect> effects = new ArrayList<>();
    private final PendingBlocks blocks = new PendingBlocks(1, effects::add);

    PendingBlocksTest() {
        blocks.onFinalized(statement(VOTE, GENESIS));
        blocks.add(FIRST, ViewId.of(1), 1);
    }

    @Test
    void anInvalidCopyIsFetchedAgainAndNeverServed() {
        blocks.isValid(FIRST.hash());
        blocks.onChecked(new EngineEvent.Checked(FIRST.hash(), new CheckResult.Invalid("another body")));

        assertThat(blocks.isValid(FIRST.hash())).isFalse();
        assertThat(blocks.find(FIRST.hash())).isEmpty();
        assertThat(blocks.missing()).containsKey(FIRST.hash());
    }

    @Test
    void aSenderOfAnInvalidCopyGetsNoSecondAttempt() {
        blocks.isValid(FIRST.hash());
        blocks.onChecked(new EngineEvent.Checked(FIRST.hash(), new CheckResult.Invalid("another body")));
        effects.clear();

        blocks.add(new ProposedBlock(FIRST.header(), FIRST.hash(), Bytes.EMPTY), ViewId.of(1), 1);
        blocks.add(FIRST, ViewId.of(1), 2);
        blocks.isValid(FIRST.hash());

        assertThat(effects).containsExactly(new Effect.Check(FIRST, false));
    }

    @Test
    void anUntimelyBlockCanBeExtendedButGetsNoVoteUntilItIsCheckedAgain() {
        blocks.isValid(FIRST.hash());
        blocks.onChecked(new EngineEvent.Checked(FIRST.hash(), new CheckResult.Untimely(10)));

        assertThat(blocks.isExecuted(FIRST.hash(), false)).isTrue();
        assertThat(blocks.isValid(FIRST.hash())).isFalse();
        blocks.retry();
        blocks.isValid(FIRST.hash());
        blocks.onChecked(new EngineEvent.Checked(FIRST.hash(), new CheckResult.Valid(EPOCH)));

        assertThat(blocks.isValid(FIRST.hash())).isTrue();
    }

    @Test
    void aBlockOnAnotherBranchIsNeitherExecutedNorFetched() {
        ProposedBlock orphan = block(1, Sha256.hash(new byte[1]), 2);
        blocks.add(orphan, ViewId.of(2), 2);

        assertThat(blocks.isValid(orphan.hash())).isFalse();
        assertThat(effects).isEmpty();
        assertThat(blocks.missing()).isEmpty();
    }

    @Test
    void theNodeDiscardsTheOldestUnneededStateButTheBodyRemains() {
        List<ProposedBlock> siblings = IntStream.rangeClosed(1, 40)
                .mapToObj(view -> child(GENESIS, view))
                .toList();
        siblings.forEach(sibling -> blocks.addTrusted(sibling, true));
        blocks.isValid(FIRST.hash());

        blocks.limitExecutedAbove(0);

        assertThat(effects)
                .containsExactly(new Effect.DiscardBlock(siblings.get(1).hash()));
        assertThat(blocks.find(siblings.get(1).hash())).isPresent();
    }
}
