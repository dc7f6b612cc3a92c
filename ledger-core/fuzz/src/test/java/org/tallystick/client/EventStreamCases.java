package org.tallystick.client;

import java.util.List;
import org.tallystick.api.ChainCursor;
import org.tallystick.codec.MalformedException;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/** The stream of a subscription, as the Java client reads it from a gateway. */
public final class EventStreamCases {
    private EventStreamCases() {}

    public static FuzzCase stream(Receipt receipt) {
        String block = Hash.ZERO.toHex();
        String seed = ": heartbeat\n\nid: " + receipt.height() + ".1." + block + "\ndata: 0 "
                + ReceiptCodec.encode(receipt).toHex() + "\n\nid: " + (receipt.height() + 1) + ".0." + block + "\n\n";
        return FuzzCase.of("stream of receipts", List.of(Bytes.utf8(seed)), input -> {
            try {
                new EventStreamParser(new SubjectReader()).read(input.toBuffer());
            } catch (AttemptFailure e) {
                throw new MalformedException(String.valueOf(e.getMessage()));
            }
        });
    }

    private static final class SubjectReader implements EventStreamParser.Handler {
        @Override
        public void onPosition(ChainCursor at) {
            EventStreamParser.textOf(at);
        }

        @Override
        public void onReceipt(ChainCursor first, Receipt receipt, int encodedBytes) {
            receipt.events().forEach(SubjectFilter::subjectOf);
        }
    }
}
