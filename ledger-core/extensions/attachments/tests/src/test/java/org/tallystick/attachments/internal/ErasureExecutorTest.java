package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.SaltSource;

class ErasureExecutorTest {
    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private CustodianContext parts;
    private final Set<Hash> arriving = new HashSet<>();
    private final List<Hash> forgotten = new ArrayList<>();
    private ErasureExecutor executor;

    @BeforeEach
    void assemble() throws IOException {
        parts = ScriptedCustodian.assemble(link, time);
        executor = new ErasureExecutor(parts, arriving::contains, forgotten::add);
        executor.executeUpTo(0);
    }

    private Hash store() throws IOException {
        return parts.files()
                .put(
                        "town",
                        ScriptedLink.NOW,
                        () -> {},
                        out -> AttachmentContent.write(
                                Sha256.hash(Bytes.utf8("file " + parts.files().written())),
                                List.of(),
                                SaltSource.SECURE,
                                out))
                .commitment();
    }

    @Test
    void itErasesWhatTheOrdersUpToATurnNameAndReadsEachOnce() throws IOException {
        Hash first = store();
        Hash second = store();
        Hash stays = store();
        link.orderFor(first);
        link.orderFor(second);

        assertThat(executor.executeUpTo(1)).isTrue();
        assertThat(parts.files().all()).containsExactlyInAnyOrder(second, stays);

        assertThat(executor.executeUpTo(2)).isTrue();
        assertThat(parts.files().all()).containsExactly(stays);
        assertThat(forgotten).containsExactly(first, second);
        assertThat(link.ordersRead).isEqualTo(2);
    }

    @Test
    void aCopyThatIsArrivingHoldsUpTheProgressButNoLaterErasure() throws IOException {
        arriving.add(Hash.ZERO);
        link.orderFor(Hash.ZERO);
        link.orderFor(store());

        assertThat(executor.executeUpTo(2)).isFalse();
        assertThat(executor.progress().turn()).isZero();
        assertThat(parts.files().all()).isEmpty();

        arriving.clear();
        assertThat(executor.executeUpTo(2)).isTrue();
        assertThat(executor.progress().turn()).isEqualTo(2);
    }

    @Test
    void afterStartingOverAnOldTurnIsAnotherOrder() throws IOException {
        link.orderFor(store());
        executor.executeUpTo(1);
        assertThat(executor.progress().history().isIntact()).isTrue();

        link.loseHistory();
        link.orderFor(store());
        assertThat(executor.progress().history().isIntact()).isFalse();
        executor.reset();

        assertThat(executor.executeUpTo(1)).isTrue();
        assertThat(parts.files().all()).isEmpty();
        assertThat(executor.progress().history().isIntact()).isTrue();
    }
}
