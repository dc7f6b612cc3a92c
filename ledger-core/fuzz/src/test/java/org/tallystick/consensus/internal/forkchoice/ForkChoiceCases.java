package org.tallystick.consensus.internal.forkchoice;

import java.util.List;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;

/** The messages of the engines {@code poa} and {@code pow}. */
public final class ForkChoiceCases {
    private ForkChoiceCases() {}

    public static FuzzCase message(String engine, Genesis genesis, List<Bytes> messages) {
        ForkCodec codec = new ForkCodec(GenesisCodec.chainId(genesis), 0);
        return FuzzCase.of(
                "message of " + engine,
                messages,
                input -> FuzzCase.requireSame(input, codec.encode(codec.decode(input))));
    }
}
