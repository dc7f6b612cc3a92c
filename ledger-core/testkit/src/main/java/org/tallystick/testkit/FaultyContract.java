package org.tallystick.testkit;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.support.Experimental;

/**
 * A fault-injecting wrapper around a contract.
 *
 * @param contract handles all other calls and queries
 * @param isFaulty whether a requested fault is triggered; otherwise the call does nothing
 */
@Experimental
public record FaultyContract(Contract<?> contract, Predicate<Fault> isFaulty) implements Contract<Bytes> {
    private static final String DECODE = "decode ";

    /** The ways in which application code can fail. */
    public enum Fault {
        ASSERTION,
        MISSING_CLASS,
        MEMORY,
        STACK,
        /** Neither an Exception nor an Error. */
        THROWABLE,
        /** An Error that cannot be described. */
        MUTE,
        /** A checked exception, which counts as an outcome just like an unchecked one. */
        CHECKED;

        /** Returns the call or query that triggers this fault. */
        public Bytes whenExecuted() {
            return Bytes.utf8(name().toLowerCase(Locale.ROOT));
        }

        /** Returns the call that triggers this fault during decoding. */
        public Bytes whenDecoded() {
            return Bytes.utf8(DECODE + name().toLowerCase(Locale.ROOT));
        }

        private void trigger(StateReader state) {
            switch (this) {
                case ASSERTION -> throw new AssertionError("made for the test");
                case MISSING_CLASS -> throw new NoClassDefFoundError("made/for/the/Test");
                case MEMORY -> throw new OutOfMemoryError("made for the test");
                case STACK -> recurse(state, 0);
                case THROWABLE -> sneakyThrow(new Throwable("made for the test"));
                case MUTE ->
                    throw new Error() {
                        private static final long serialVersionUID = 1L;

                        @Override
                        public String getMessage() {
                            throw new IllegalStateException("made for the test");
                        }
                    };
                case CHECKED -> sneakyThrow(new IOException("made for the test"));
            }
        }

        private static int recurse(StateReader state, int depth) {
            state.get(Bytes.utf8("k")); // so that the failure can occur inside the ledger's code
            return depth == Integer.MAX_VALUE ? 0 : recurse(state, depth + 1) + 1; // never so deep
        }

        @SuppressWarnings("unchecked")
        private static <T extends Throwable> void sneakyThrow(Throwable thrown) throws T {
            throw (T) thrown;
        }
    }

    private static Optional<Fault> fault(String prefix, Bytes call) {
        for (Fault fault : Fault.values()) {
            if (call.equals(Bytes.utf8(prefix + fault.name().toLowerCase(Locale.ROOT)))) {
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }

    @Override
    public ContractId id() {
        return contract.id();
    }

    @Override
    public int version() {
        return contract.version();
    }

    @Override
    public Optional<RecordContract> asRecords() {
        return contract.asRecords();
    }

    @Override
    public Bytes decode(Bytes call) throws ContractRevert {
        fault(DECODE, call).filter(isFaulty).ifPresent(fault -> fault.trigger(key -> Optional.empty()));
        if (fault(DECODE, call).or(() -> fault("", call)).isEmpty()) {
            contract.decode(call);
        }
        return call;
    }

    @Override
    public Bytes execute(Bytes call, CallContext context) throws ContractRevert {
        Optional<Fault> fault = fault("", call);
        if (fault.isEmpty()) {
            return execute(contract, call, context);
        }
        context.put(Bytes.utf8("touched"), call);
        fault.filter(isFaulty).ifPresent(requested -> requested.trigger(context));
        return Bytes.EMPTY;
    }

    private static <C> Bytes execute(Contract<C> contract, Bytes call, CallContext context) throws ContractRevert {
        return contract.execute(contract.decode(call), context);
    }

    @Override
    public Bytes query(Bytes request, StateReader state) throws ContractRevert {
        fault("", request).filter(isFaulty).ifPresent(fault -> fault.trigger(state));
        return contract.query(request, state);
    }
}
