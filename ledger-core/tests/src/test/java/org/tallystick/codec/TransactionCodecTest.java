package org.tallystick.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.codec.TransactionDecoder;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Fee;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.Allocation;
import org.tallystick.testkit.CanonicalForm;
import org.tallystick.testkit.Generators;

class TransactionCodecTest {
    /** Offset of the contract name, after version, chain id, sender, lane, sequence, valid-until and name length. */
    private static final int CONTRACT_AT = 1 + 32 + 32 + 2 + 8 + 8 + 2;

    private final Generators make = new Generators(3);

    @Test
    void signaturesChangeTheLeafButNotTheId() {
        Transaction body = make.transaction();
        EncodedTransaction first = EncodedTransaction.of(TransactionCodec.sign(body, List.of(make.privateKey())));
        EncodedTransaction second = EncodedTransaction.of(TransactionCodec.sign(body, List.of(make.privateKey())));
        assertThat(first.id()).isEqualTo(second.id()).isEqualTo(TransactionCodec.id(body));
        assertThat(first.leaf()).isNotEqualTo(second.leaf()).isEqualTo(MerkleTree.leafHash(first.bytes()));
    }

    @Test
    void decodingGivesTheHashesThatEncodingGave() throws MalformedException {
        for (int i = 0; i < 100; i++) {
            EncodedTransaction encoded = EncodedTransaction.of(make.signedTransaction());
            assertThat(EncodedTransaction.decode(encoded.bytes())).isEqualTo(encoded);

            byte[] within = new byte[encoded.size() + 20];
            encoded.bytes().copyTo(within, 7);
            Bytes slice = Bytes.wrap(within).slice(7, encoded.size());
            assertThat(EncodedTransaction.decode(slice)).isEqualTo(encoded);
        }
    }

    @Test
    void decoderForgetsNothingThatDiffersBetweenNeighbours() throws MalformedException {
        TransactionDecoder decoder = new TransactionDecoder();
        for (int i = 0; i < 200; i++) {
            EncodedTransaction encoded = EncodedTransaction.of(make.signedTransaction());
            assertThat(decoder.decode(encoded.bytes())).isEqualTo(encoded);
            Bytes longer = Bytes.wrap(Arrays.copyOf(encoded.bytes().toArray(), encoded.size() + 1));
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> decoder.decode(longer));
        }
    }

    @Test
    void signingGivesVerifiableSignaturesInOrder() {
        Transaction body = make.transaction();
        List<PrivateKey> keys = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            keys.add(make.privateKey());
        }
        SignedTransaction signed = TransactionCodec.sign(body, keys);
        byte[] message = TransactionCodec.signingMessage(body.chainId(), TransactionCodec.id(body));
        assertThat(signed.signatures())
                .hasSize(5)
                .allSatisfy(txSignature -> assertThat(
                                new Ed25519Verifier().verify(txSignature.key(), message, txSignature.signature()))
                        .isTrue());
        assertThat(signed.signatures().stream().map(TransactionSignature::key)).isSorted();
    }

    @Test
    void signingTwiceWithOneKeyIsRejected() {
        PrivateKey key = make.privateKey();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TransactionCodec.sign(make.transaction(), List.of(key, key)))
                .withMessageContaining("without duplicates");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TransactionCodec.sign(make.transaction(), List.of()))
                .withMessageContaining("1 to 16 signatures");
    }

    @Test
    void rejectionsSayWhatIsWrong() {
        EncodedTransaction good = EncodedTransaction.of(
                TransactionCodec.sign(make.transaction(), List.of(make.privateKey(), make.privateKey())));
        byte[] bytes = good.bytes().toArray();
        assertRejected(with(bytes, 0, 9), "transaction version 9 is not known");
        assertRejected(with(bytes, CONTRACT_AT, 'A'), "a contract id is a lower-case letter");
        assertRejected(with(bytes, CONTRACT_AT, 0xFF), "contract is not UTF-8");
        assertRejected(with(bytes, bytes.length - 97, 9), "unknown signature scheme 9");
        assertRejected(swapSignatures(bytes), "signatures must ascend by key");
        assertRejected(Arrays.copyOf(bytes, bytes.length + 2), "followed by 2 unexpected trailing bytes");
        assertRejected(Arrays.copyOf(bytes, bytes.length - 1), "needs 64 bytes, but only 63 are left");
        assertRejected(new byte[0], "transaction version needs 1 bytes");
    }

    @Test
    void aTransactionWithAFeeHasOneForm() throws MalformedException {
        CanonicalForm<SignedTransaction> form = new CanonicalForm<>(
                TransactionCodec::encode,
                bytes -> EncodedTransaction.decode(bytes).transaction());
        Transaction.Builder body = Transaction.builder(make.hash(), make.account())
                .laneAndSequence(1, 2)
                .validUntil(Instant.ofEpochMilli(3))
                .call(make.contract(), make.bytes(4));
        List<PrivateKey> keys = List.of(make.privateKey());
        Fee highest = new Fee(Amount.UNLIMITED, FeeTerms.MAX_PRICE, Optional.of(make.account()));
        SignedTransaction asked = TransactionCodec.sign(body.fee(highest).build(), keys);

        form.check(TransactionCodec.sign(body.fee(Fee.upTo(Amount.ZERO)).build(), keys), make.random());
        form.check(asked, make.random());
        form.check(TransactionCodec.sponsor(asked, List.of(make.privateKey(), make.privateKey())), make.random());
    }

    @Test
    void aReceiptWithAFeeHasOneForm() throws MalformedException {
        Optional<Fee.Paid> fee = Optional.of(new Fee.Paid(make.account(), Amount.of(7)));
        Receipt receipt = new Receipt(
                make.hash(), 1, 2, make.outcome(), 3, List.of(), List.of(), make.bytes(Receipt.SALT_SIZE), fee);
        new CanonicalForm<>(ReceiptCodec::encode, ReceiptCodec::decode).check(receipt, make.random());
    }

    @Test
    void aReceiptWithCallsHasOneForm() throws MalformedException {
        List<NestedCall> calls = List.of(
                new NestedCall(make.contract(), make.contract(), "Order", 1, 0, 1),
                new NestedCall(make.contract(), make.contract(), "Transfer", 2, 1, 0));
        Outcome success = new Outcome.Succeeded(Bytes.EMPTY);
        Bytes salt = make.bytes(Receipt.SALT_SIZE);
        for (Optional<Fee.Paid> fee :
                List.of(Optional.<Fee.Paid>empty(), Optional.of(new Fee.Paid(make.account(), Amount.of(7))))) {
            Receipt receipt = new Receipt(make.hash(), 1, 2, success, 3, List.of(make.event()), calls, salt, fee);
            new CanonicalForm<>(ReceiptCodec::encode, ReceiptCodec::decode).check(receipt, make.random());
        }
    }

    @Test
    void whatIsTooLargeIsRejectedBeforeAnythingIsMadeOfIt() {
        Bytes large = Bytes.wrap(new byte[TransactionCodec.MAX_BYTES + 1]);
        byte[] array = large.toArray();
        assertRejected(array, "a transaction has at most 33554432 bytes, not 33554433");

        byte[] claim = EncodedTransaction.of(make.signedTransaction()).bytes().toArray();
        int nameLength = claim[CONTRACT_AT - 1];
        int callLengthAt = CONTRACT_AT + nameLength;
        claim[callLengthAt] = 0x01;
        long allocated = Allocation.during(() -> assertRejected(claim, "call needs"));
        assertThat(allocated).isLessThan(1 << 20);
    }

    private static byte[] with(byte[] bytes, int index, int value) {
        byte[] copy = bytes.clone();
        copy[index] = (byte) value;
        return copy;
    }

    private static byte[] swapSignatures(byte[] bytes) {
        byte[] copy = bytes.clone();
        System.arraycopy(bytes, bytes.length - 97, copy, bytes.length - 194, 97);
        System.arraycopy(bytes, bytes.length - 194, copy, bytes.length - 97, 97);
        return copy;
    }

    private static void assertRejected(byte[] bytes, String message) {
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> EncodedTransaction.decode(Bytes.wrap(bytes)))
                .withMessageContaining(message);
    }
}
