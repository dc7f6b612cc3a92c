package org.tallystick.anchor.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.contract.Anchors.AddReceipt;
import org.tallystick.anchor.contract.Anchors.Cut;
import org.tallystick.anchor.contract.Anchors.Publish;
import org.tallystick.anchor.contract.Anchors.Renew;
import org.tallystick.anchor.contract.Anchors.Stamp;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** The calls, and through them the {@link StampLog}. */
class AnchorRulesTest {
    private static final String SIGNATURE = "— key AAAAAAA=\n";

    private final ContractTestHarness harness = new ContractTestHarness(new Anchors());
    private final AccountId delft = harness.grant(harness.account("delft"), Anchors.ANCHORER, "");
    private final AccountId gouda = harness.grant(harness.account("gouda"), Anchors.ANCHORER, "");

    private static Stamp stamp(String witness, String evidence) {
        return new Stamp("rfc3161", witness, Instant.EPOCH, Optional.empty(), Bytes.utf8(evidence));
    }

    private String text(long size) throws ContractRevert {
        Hash root = harness.query(new Anchors.AnchorOf(size)).orElseThrow().root();
        return Anchors.checkpointText(ContractTestHarness.CHAIN, size, root);
    }

    private long published(AccountId by) throws ContractRevert {
        long size = harness.call(by, new Cut());
        harness.call(by, new Publish(size, Bytes.utf8(text(size) + "\n" + SIGNATURE)));
        return size;
    }

    private void assertReverts(AccountId sender, Call<?> call, Class<?> reason) {
        assertThatThrownBy(() -> harness.call(sender, call))
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        revert -> assertThat(revert.reason()).containsInstanceOf(reason));
    }

    @Test
    void anAnchorCoversTheBlocksBeforeItsOwnAndAnnouncesItsReceipts() throws ContractRevert {
        long height = harness.nextHeight();
        long size = published(delft);
        long number = harness.call(delft, new AddReceipt(size, stamp("one", "token")));

        assertThat(size).isEqualTo(height);
        assertThat(harness.events()).containsExactly(new Anchors.Witnessed(size, 0, "one", Instant.EPOCH));
        assertThat(harness.query(new Anchors.LastAnchorOf(delft)).orElseThrow().receipts())
                .isOne();
        assertThat(harness.query(new Anchors.EntryOf(number)))
                .contains(new Anchors.Entry(0, Optional.of(size), 0, stamp("one", "token"), delft));
        assertThat(harness.query(new Anchors.Covering(size - 1, Optional.empty())))
                .containsExactly(number);
        assertThat(harness.query(new Anchors.Covering(size, Optional.empty()))).isEmpty();
    }

    @Test
    void everyCallNeedsTheRole() throws ContractRevert {
        long size = published(delft);
        AccountId thirdParty = harness.account("stranger");

        for (Call<?> call : List.of(
                new Cut(),
                new Publish(size, Bytes.EMPTY),
                new AddReceipt(size, stamp("one", "token")),
                new Renew(1, stamp("one", "token")))) {
            assertReverts(thirdParty, call, AccessContract.MissingRole.class);
        }
    }

    @Test
    void theAmountOfTheRoleBoundsTheCallsOfADay() throws ContractRevert {
        AccountId bounded = harness.account("bounded");
        harness.decide(new AccessContract.Grant(
                new AccessContract.Holder(Anchors.ANCHORER, bounded, ""),
                new AccessContract.Terms(Optional.empty(), Amount.of(2))));
        published(bounded);

        assertReverts(bounded, new Cut(), AccessContract.MissingRole.class);
        harness.advance(Duration.ofDays(1));
        published(bounded);
    }

    @Test
    void aBlockHasOneAnchor() {
        assertThatThrownBy(() -> harness.call(delft, CallBatch.of(new Cut(), new Cut())))
                .hasMessageContaining("AlreadyCut");
    }

    @Test
    void aNoteHasExactlyTheTextOfItsAnchor() throws ContractRevert {
        long size = harness.call(delft, new Cut());
        String text = text(size);

        for (String note : List.of(
                "",
                text,
                text + "\n",
                text + "\n— ",
                text + "\n— key AAAAAAA=",
                text + "extension\n\n" + SIGNATURE,
                text + "\n" + SIGNATURE + "\n" + SIGNATURE,
                Anchors.checkpointText(ContractTestHarness.CHAIN, size, Hash.ZERO) + "\n" + SIGNATURE,
                text.replace("\n" + size + "\n", "\n" + (size + 1) + "\n") + "\n" + SIGNATURE,
                text.replace(ContractTestHarness.CHAIN.toHex(), Hash.ZERO.toHex()) + "\n" + SIGNATURE)) {
            assertReverts(delft, new Publish(size, Bytes.utf8(note)), Anchors.WrongNote.class);
        }
        assertReverts(delft, new AddReceipt(size, stamp("one", "token")), Anchors.NotPublished.class);

        Publish publish = new Publish(size, Bytes.utf8(text + "\n" + SIGNATURE + SIGNATURE));
        assertReverts(gouda, publish, Anchors.NotOwnAnchor.class);
        harness.call(delft, publish);
        assertReverts(delft, publish, Anchors.AlreadyPublished.class);
    }

    @Test
    void receiptsAreTheOwnersOnceForEachWitnessAndFew() throws ContractRevert {
        long earlier = published(delft);
        long size = published(delft);

        assertReverts(gouda, new AddReceipt(size, stamp("0", "token")), Anchors.NotOwnAnchor.class);
        assertReverts(delft, new AddReceipt(-1, stamp("0", "token")), Anchors.NotOwnAnchor.class);
        for (int i = 0; i < Anchors.MAX_RECEIPTS; i++) {
            harness.call(delft, new AddReceipt(size, stamp("" + i, "token")));
        }
        assertReverts(delft, new AddReceipt(size, stamp("0", "other")), Anchors.AlreadyStamped.class);
        assertReverts(delft, new AddReceipt(earlier, stamp("0", "other")), Anchors.AlreadyStamped.class);
        assertReverts(delft, new AddReceipt(size, stamp("more", "token")), Anchors.TooManyReceipts.class);
    }

    @Test
    void aStampIsComplete() throws ContractRevert {
        long size = published(delft);
        Bytes token = Bytes.utf8("token");

        for (Stamp stamp : List.of(
                stamp("", "token"),
                stamp("one", ""),
                new Stamp("", "one", Instant.EPOCH, Optional.empty(), token),
                new Stamp("rfc3161", "one", Instant.ofEpochSecond(1), Optional.of(Instant.EPOCH), token))) {
            assertReverts(delft, new AddReceipt(size, stamp), Anchors.IncompleteStamp.class);
            assertReverts(delft, new Renew(1, stamp), Anchors.IncompleteStamp.class);
        }
    }

    @Test
    void theLargestNoteAndStampFit() throws ContractRevert {
        long size = harness.call(delft, new Cut());
        String beginning = text(size) + "\n— ";
        String note =
                beginning + "A".repeat(Anchors.MAX_NOTE - Bytes.utf8(beginning).size() - 1) + "\n";

        harness.call(delft, new Publish(size, Bytes.utf8(note)));
        harness.call(
                delft, new AddReceipt(size, stamp("w".repeat(Anchors.MAX_NAME), "e".repeat(Anchors.MAX_EVIDENCE))));
    }

    @Test
    void aLateReceiptOfAnEarlierAnchorIsListedFirstAndAListCanBeContinued() throws ContractRevert {
        long first = published(delft);
        long second = published(gouda);
        long quick = harness.call(gouda, new AddReceipt(second, stamp("quick", "token")));
        long slow = harness.call(delft, new AddReceipt(first, stamp("slow", "token")));

        assertThat(harness.query(new Anchors.Covering(0, Optional.empty()))).containsExactly(slow, quick);
        assertThat(harness.query(new Anchors.Covering(0, Optional.of(slow)))).containsExactly(quick);
        assertThatThrownBy(() -> harness.query(new Anchors.Covering(first, Optional.of(slow))))
                .hasMessageContaining("OutsideLog");
    }

    @Test
    void aRenewalCoversEntriesThatExistAndMoreThanTheLast() throws ContractRevert {
        assertReverts(delft, new Renew(1, stamp("one", "renewal")), Anchors.OutsideLog.class);
        harness.call(gouda, new AddReceipt(published(gouda), stamp("one", "token")));
        assertReverts(delft, new Renew(0, stamp("one", "renewal")), Anchors.OutsideLog.class);

        long number = harness.call(delft, new Renew(1, stamp("one", "renewal")));

        assertThat(harness.events()).containsExactly(new Anchors.Renewed(1, number, "one", Instant.EPOCH));
        assertReverts(delft, new Renew(1, stamp("one", "again")), Anchors.AlreadyStamped.class);
        assertThat(harness.query(new Anchors.RenewalsAfter(delft, 0))).containsExactly(number);
        assertThat(harness.query(new Anchors.RenewalsAfter(gouda, 0))).isEmpty();
        assertThat(harness.query(new Anchors.Renewers())).containsExactly(delft);
        assertThat(harness.query(new Anchors.RenewalsAfter(delft, number))).isEmpty();
        assertThat(harness.query(new Anchors.StandingOf(new Anchors.Engagement(gouda, "one")))
                        .renewed())
                .isZero();
    }

    @Test
    void everyPathOfTheLogIsThatOfRfc6962() throws ContractRevert {
        List<Hash> leaves = new ArrayList<>(List.of(MerkleTree.leafHash(Bytes.utf8("stamp 0"))));
        harness.call(delft, new AddReceipt(published(delft), stamp("one", "stamp 0")));
        while (leaves.size() < 19) {
            harness.call(delft, new Renew(leaves.size(), stamp("one", "stamp " + leaves.size())));
            leaves.add(MerkleTree.leafHash(Bytes.utf8("stamp " + leaves.size())));
        }

        for (int count = 1; count <= leaves.size(); count++) {
            List<Hash> first = leaves.subList(0, count);
            for (int number = 0; number < count; number++) {
                assertThat(harness.query(new Anchors.PathOf(number, count)))
                        .isEqualTo(new Anchors.LogPath(MerkleTree.root(first), MerkleProofs.inclusion(first, number)));
            }
        }
        for (Anchors.PathOf outside :
                List.of(new Anchors.PathOf(-1, 1), new Anchors.PathOf(3, 3), new Anchors.PathOf(0, 20))) {
            assertThatThrownBy(() -> harness.query(outside)).hasMessageContaining("OutsideLog");
        }
    }
}
