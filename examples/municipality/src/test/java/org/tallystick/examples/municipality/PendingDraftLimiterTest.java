package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Request;
import org.tallystick.application.SignedInResident;
import org.tallystick.application.Staff;
import org.tallystick.crypto.Sha256;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PendingDraftLimiterTest {
    private static final int SLOTS = 100;
    private static final String FULL = "ListFull";

    private record AnonymousRequest(List<String> origin) implements Request {
        @Override
        public SignedInResident resident() {
            throw new UnsupportedOperationException();
        }

        @Override
        public AccountId caller() {
            return new AccountId(Hash.ZERO);
        }

        @Override
        public Optional<Staff> staff() {
            return Optional.empty();
        }
    }

    private final List<Version<String>> waiting = new ArrayList<>();
    private PendingDraftLimiter limiter = new PendingDraftLimiter(SLOTS, FULL);
    private int dossiers;

    private Hash newDossier() {
        return Sha256.hash(Bytes.utf8("dossier " + dossiers++));
    }

    private void take(Hash dossier, String address, Runnable drafting) {
        limiter.take(dossier, new AnonymousRequest(List.of(address)), () -> waiting, drafting);
    }

    /** Creates drafts until one is rejected, and counts them. */
    private int draftAll(String address) {
        for (int made = 0; made <= SLOTS; made++) {
            Hash dossier = newDossier();
            Version<String> draft = new Version<>(dossier, 1, Hash.ZERO, Instant.EPOCH, Stage.DRAFT, false, "");
            try {
                take(dossier, address, () -> waiting.add(draft));
            } catch (OperationRejectedException e) {
                assertThat(e).hasMessageContaining(FULL);
                return made;
            }
        }
        throw new AssertionError("no draft was refused");
    }

    @Test
    void oneAddressGetsAFifthAndTheNextAFifthOfTheRest() {
        assertThat(draftAll("first")).isEqualTo(20);
        assertThat(draftAll("second")).isEqualTo(16);
    }

    @Test
    void allAddressesTogetherFillTheListAndNoMore() {
        for (int number = 0; number < SLOTS; number++) {
            draftAll("address " + number);
        }

        assertThat(waiting).hasSize(SLOTS);
    }

    @Test
    void aDraftThatLeavesTheListFreesItsPlace() {
        draftAll("first");
        waiting.subList(0, 5).clear();

        assertThat(draftAll("first")).isEqualTo(5);
    }

    @Test
    void afterARestartAnAddressGetsItsPartOfTheRest() {
        draftAll("first");
        limiter = new PendingDraftLimiter(SLOTS, FULL);

        assertThat(draftAll("first")).isEqualTo(16);
    }

    @Test
    void aDraftHoldsItsPlaceWhileItIsMadeAndGivesItBackIfThatFails() {
        limiter = new PendingDraftLimiter(1, FULL);

        assertThatIllegalStateException()
                .isThrownBy(() -> take(newDossier(), "first", () -> {
                    assertThat(draftAll("second")).isZero();
                    throw new IllegalStateException("the ledger is away");
                }));

        assertThat(draftAll("second")).isOne();
    }
}
