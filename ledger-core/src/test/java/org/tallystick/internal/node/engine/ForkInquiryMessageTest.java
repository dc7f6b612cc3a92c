package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class ForkInquiryMessageTest {
    @Test
    void whatIsSentStaysWithinWhatIsRead() throws MalformedException {
        for (int size : new int[] {10, 100_000}) {
            ForkInquiryMessage sent = ForkInquiryMessage.of(1, Collections.nCopies(200, Bytes.wrap(new byte[size])));
            assertThat(sent.certificates()).hasSizeBetween(20, ForkInquiryMessage.MAX_CERTIFICATES);
            assertThat(ForkInquiryMessage.decode(sent.encode())).isEqualTo(sent);
        }
    }

    @Test
    void anExchangeCannotBeMadeLonger() {
        byte[] endless = new ForkInquiryMessage(ForkInquiryMessage.MAX_REPLIES + 1, List.of()).encode();
        assertThatThrownBy(() -> ForkInquiryMessage.decode(endless)).isInstanceOf(MalformedException.class);
    }
}
