package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;

class PeerRequestCodecTest {

    private static final Hash COMMITMENT = Hash.fromHex("c0".repeat(Hash.SIZE));
    private static final AccountId READER = new AccountId(Hash.fromHex("ad".repeat(Hash.SIZE)));
    private static final Signer KEY = MockSigner.numbered(1);
    private static final NodeId NODE = new NodeId(MockSigner.numbered(2).publicKey());
    private static final ReadTicket.Scope SCOPE = new ReadTicket.Scope(Hash.ZERO, NODE, COMMITMENT);
    private static final ReadTicket TICKET =
            new ReadTicket(READER, "audit", Instant.ofEpochMilli(5), List.of()).signedBy(List.of(KEY), SCOPE);

    static List<PeerRequest> requests() {
        DepositTerms terms = new DepositTerms(
                "Bill", new DataClass("town", "benefits"), READER, READER, Optional.empty(), Instant.EPOCH);
        return List.of(
                new PeerRequest.Offer(new Deposit(terms, COMMITMENT, List.of())),
                new PeerRequest.CopyChunk(COMMITMENT, Chunk.LAST),
                new PeerRequest.ReadChunk(COMMITMENT, 3, TICKET),
                new PeerRequest.Readings(List.of(COMMITMENT, Hash.ZERO)));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aRequestIsReadAsItWasWrittenAndNoPartOfItIsARequest(PeerRequest request) throws MalformedException {
        Bytes encoded = PeerRequestCodec.encode(request);
        assertThat(PeerRequestCodec.decode(encoded)).isEqualTo(request);
        assertThat(PeerRequestCodec.isOffer(encoded)).isEqualTo(request instanceof PeerRequest.Offer);
        for (int length = 0; length < encoded.size(); length++) {
            Bytes part = encoded.slice(0, length);
            assertThatThrownBy(() -> PeerRequestCodec.decode(part)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void theBytesAreThoseThatOtherNodesExpect() {
        assertThat(PeerRequestCodec.encode(new PeerRequest.CopyChunk(COMMITMENT, 7)))
                .isEqualTo(new CanonicalWriter(64).u8(2).hash(COMMITMENT).i32(7).toBytes());
        assertThat(PeerRequestCodec.encode(new PeerRequest.Readings(List.of(COMMITMENT)))
                        .toHex())
                .isEqualTo("0401" + COMMITMENT.toHex());
        assertThat(PeerRequestCodec.encode(new PeerRequest.ReadChunk(COMMITMENT, 7, TICKET))
                        .toHex())
                .startsWith("03" + COMMITMENT.toHex());
    }

    @ParameterizedTest
    @ValueSource(strings = {"09", "0400"})
    void anUnknownKindAndAnEmptyQuestionAreMalformed(String hex) {
        assertThatThrownBy(() -> PeerRequestCodec.decode(Bytes.fromHex(hex))).isInstanceOf(MalformedException.class);
    }

    @Test
    void aTicketIsGoodForOneNodeAttachmentAndLedger() {
        assertThat(TICKET.signers(SCOPE, new MockVerifier())).containsExactly(KEY.publicKey());
        assertThat(List.of(
                        new ReadTicket.Scope(COMMITMENT, NODE, COMMITMENT),
                        new ReadTicket.Scope(Hash.ZERO, new NodeId(KEY.publicKey()), COMMITMENT),
                        new ReadTicket.Scope(Hash.ZERO, NODE, Hash.ZERO)))
                .allMatch(other -> TICKET.signers(other, new MockVerifier()).isEmpty());
    }

    @Test
    void aChunkThatIsTooLargeIsRejected() {
        Bytes answer = PeerRequestCodec.encodeChunk(new Chunk(1, new byte[Chunk.SIZE + 1]));
        assertThatThrownBy(() -> PeerRequestCodec.decodeChunk(answer)).isInstanceOf(IOException.class);
    }
}
