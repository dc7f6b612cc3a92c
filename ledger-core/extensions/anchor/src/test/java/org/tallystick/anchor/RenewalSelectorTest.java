package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.AnchorCases.day;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.contract.Anchors.Entry;
import org.tallystick.anchor.contract.Anchors.Stamp;
import org.tallystick.codec.AccountCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.MockSigner;

class RenewalSelectorTest {
    private static final AccountId HONEST =
            AccountCodec.idOf(MockSigner.numbered(1).publicKey());
    private static final AccountId ATTACKER =
            AccountCodec.idOf(MockSigner.numbered(2).publicKey());
    private static final Entry RECEIPT = new Entry(0, Optional.of(5L), 0, stamp("a", 0, 100), HONEST);

    private static Stamp stamp(String witness, int from, int until) {
        return new Stamp("rfc3161", witness, day(from), Optional.of(day(until)), Bytes.utf8("stamp"));
    }

    /** A renewal of all entries before it. */
    private static Entry renewal(long number, String witness, int from, int until) {
        return new Entry(number, Optional.empty(), number, stamp(witness, from, until), HONEST);
    }

    private static List<Entry> chosen(Entry... renewals) {
        return RenewalSelector.of(List.of(RECEIPT), List.of(renewals)).renewals();
    }

    @Test
    void eachStampGetsTheRenewalThatCameInTimeAndLastsLongest() {
        Entry longest = renewal(2, "a", 100, 300);
        Entry next = renewal(3, "a", 290, 500);
        RenewalSelector choice = RenewalSelector.of(List.of(RECEIPT), List.of(renewal(1, "a", 50, 200), longest, next));

        assertThat(choice.renewals()).containsExactly(longest, next);
        assertThat(choice.renewedBy(longest)).containsExactly(RECEIPT);
        assertThat(choice.renewedBy(next)).containsExactly(longest);
        assertThat(choice.positionOf(longest)).isEqualTo(1);
    }

    @Test
    void aRenewalThatIsLateOrEndsNoLaterIsLeftOut() {
        assertThat(chosen(renewal(1, "a", 50, 100), renewal(2, "a", 101, 300))).isEmpty();
    }

    @Test
    void aRenewalOfATreeWithoutTheStampIsLeftOut() {
        Entry receipt = new Entry(4, Optional.of(5L), 0, stamp("a", 0, 100), HONEST);
        Entry ofEarlierTree = new Entry(5, Optional.empty(), 4, stamp("a", 50, 200), HONEST);

        assertThat(RenewalSelector.of(List.of(receipt), List.of(ofEarlierTree)).renewals())
                .isEmpty();
    }

    @Test
    void aReceiptThatDoesNotEndNeedsNone() {
        Stamp onChain = new Stamp("ethereum", "chain", day(0), Optional.empty(), Bytes.utf8("block"));
        Entry receipt = new Entry(0, Optional.of(5L), 0, onChain, HONEST);

        assertThat(RenewalSelector.of(List.of(receipt), List.of(renewal(1, "a", 50, 200)))
                        .renewals())
                .isEmpty();
    }

    @Test
    void neitherAnotherWitnessNorALyingAnchorerDisplacesARenewal() {
        Entry honest = renewal(1, "a", 90, 200);
        Entry ofOtherWitness = renewal(2, "b", 90, 900);
        Entry invented = new Entry(3, Optional.empty(), 3, stamp("a", 90, 9_000), ATTACKER);

        assertThat(chosen(honest, ofOtherWitness, invented)).containsExactly(honest, ofOtherWitness, invented);
    }

    @Test
    void aMaliciousAnchorerCannotTakeAllSlots() {
        Stream<Entry> invented = IntStream.rangeClosed(1, 300)
                .mapToObj(
                        number -> new Entry(number, Optional.empty(), number, stamp("w" + number, 90, 150), ATTACKER));
        Entry first = renewal(301, "a", 90, 200);
        Entry second = renewal(302, "a", 190, 300);

        assertThat(chosen(Stream.concat(invented, Stream.of(first, second)).toArray(Entry[]::new)))
                .hasSize(AnchorEvidence.MAX_RENEWALS)
                .endsWith(first, second);
    }

    @Test
    void theChoiceIsBounded() {
        Entry[] chain = IntStream.rangeClosed(1, 300)
                .mapToObj(number -> renewal(number, "a", 100 * number, 100 * number + 100))
                .toArray(Entry[]::new);

        assertThat(chosen(chain)).hasSize(AnchorEvidence.MAX_RENEWALS);
    }
}
