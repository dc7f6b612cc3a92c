package org.tallystick.testkit;

import java.nio.ByteBuffer;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.support.Experimental;

/**
 * A contract that no checker would accept: its calls depend on the node, or take uncounted time. Each node gets its own
 * instance. A call is a text with one letter for each node, repeated as needed:
 *
 * <ul>
 *   <li>{@code E} throws an Error;
 *   <li>{@code S} stalls and then acts as {@code a}, and {@code D} stalls in decoding;
 *   <li>a digit is added to a sum that all such calls share;
 *   <li>any other letter is stored under the transaction id.
 * </ul>
 *
 * <p>Thus {@code "a"} is harmless, and {@code "aabb"} splits four nodes into two pairs.
 *
 * @param node the node's number, from 0
 * @param stall takes far too long, or never returns
 */
@Experimental
public record UncheckedContract(int node, Runnable stall) implements Contract<Character> {
    /** The contract id. */
    public static final ContractId ID = new ContractId("unchecked");

    private static final Bytes SUM = Bytes.utf8("sum");

    @Override
    public ContractId id() {
        return ID;
    }

    @Override
    public int version() {
        return 1;
    }

    @Override
    public Character decode(Bytes call) {
        char action = (char) call.toArray()[node % call.size()];
        if (action == 'D') {
            stall.run();
        }
        return action;
    }

    @Override
    public Bytes execute(Character action, CallContext context) {
        if (action == 'E') {
            throw new NoClassDefFoundError("made/for/the/Test");
        } else if (action == 'S') {
            stall.run();
            return execute('a', context);
        } else if (Character.isDigit(action)) {
            long sum =
                    context.get(SUM).map(stored -> stored.toBuffer().getLong()).orElse(0L);
            context.put(
                    SUM,
                    Bytes.wrap(ByteBuffer.allocate(Long.BYTES)
                            .putLong(sum + action - '0')
                            .array()));
        } else {
            context.put(context.transactionId().toBytes(), Bytes.utf8(action.toString()));
        }
        return Bytes.EMPTY;
    }
}
