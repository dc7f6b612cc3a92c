package org.tallystick.contract.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Label;
import org.tallystick.contract.Membership;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/**
 * The built-in contract that makes calls of other contracts: several at once, or one that is due.
 *
 * <p>Every ledger has it, and no genesis lists it. It has no state. Its transactions are ordinary ones: they get neither an
 * exemption from admission nor reserved room. {@code ledger-core/docs/start/several-calls.md} is the guide.
 */
public final class BatchContract extends RecordContract {
    /** The contract's id. */
    public static final ContractId ID = Genesis.BATCH_CONTRACT;

    /** The sender of the calls that {@link RunDue} makes. It has no keys, and belongs to no organisation. */
    public static final AccountId KEEPER = AccountCodec.idOf(ID);

    /** The most calls in a batch. */
    public static final int MAX_CALLS = 32;

    /** The most bytes of one call in a batch. All of them together must fit a transaction. */
    public static final int MAX_CALL_BYTES = 65_535;

    /** The most bytes of a call that is due. A keeper pays for them, and the contract chooses them. */
    public static final int MAX_DUE_BYTES = 1_024;

    private static final int LENGTH_BYTES = 2; // before the list of answers, and before each of them
    private static final ContractCodec CODEC = new BatchContract().codec();

    /**
     * A call of another contract.
     *
     * @param contract the contract's id
     * @param call as the contract encodes it
     */
    public record Part(
            @MaxBytes(64) String contract,
            @MaxBytes(MAX_CALL_BYTES) Bytes call) {
        /** Rejects a wrong id, and a call that needs a transaction of its own. */
        public Part {
            Objects.requireNonNull(call, "call");
            SoleCalls.requireNone(new ContractId(contract), call);
        }
    }

    /**
     * Makes calls in order, each with the transaction's sender. If one does not succeed, none has an effect.
     *
     * <p>Answers with their encoded answers. Resource limit, events and answers have the bounds of one transaction.
     *
     * @param calls 1 to {@link #MAX_CALLS}
     */
    @Label(in = "en", value = "Make several calls, all or none.")
    @Label(in = "nl", value = "Voer meerdere opdrachten uit, alle of geen.")
    public record Batch(@MaxItems(MAX_CALLS) List<Part> calls) implements Call<List<Bytes>> {
        /** Checks the number of calls. */
        public Batch {
            calls = List.copyOf(calls);
            if (calls.isEmpty() || calls.size() > MAX_CALLS) {
                throw new IllegalArgumentException("a batch has 1 to " + MAX_CALLS + " calls, not " + calls.size());
            }
        }

        /**
         * Encodes calls that are records.
         *
         * @param codecs gives the codec of the contract that a record belongs to
         * @throws IllegalArgumentException when they cannot stand in a batch, with the reason
         */
        public static Batch of(List<? extends Call<?>> calls, Function<Class<?>, ContractCodec> codecs) {
            List<Part> parts = new ArrayList<>();
            for (Call<?> call : calls) {
                ContractCodec codec = codecs.apply(call.getClass());
                parts.add(new Part(codec.id().name(), codec.encode(call)));
            }
            return new Batch(parts);
        }

        /** The call bytes of a transaction for the contract {@link #ID}. */
        public Bytes encode() {
            return CODEC.encode(this);
        }

        /** The encoded answer to each call, from the result in the transaction's receipt. */
        public List<Bytes> answers(Bytes result) throws MalformedException {
            List<Bytes> answers = CODEC.answer(this, result);
            if (answers.size() != calls.size()) {
                throw new MalformedException(answers.size() + " answers to " + calls.size() + " calls");
            }
            return answers;
        }
    }

    /**
     * Makes a call that its contract's query {@code Due} lists at the block's time. Every account may send it.
     *
     * <p>The call's sender is {@link #KEEPER}, so the contract gets nothing of the authority of the account that signs.
     */
    @AlwaysPossible // terms go on running while only this contract is stopped
    @Label(in = "en", value = "Make a call of {contract} that is due.")
    @Label(in = "nl", value = "Voer een opdracht van {contract} uit waarvan de termijn is verstreken.")
    public record RunDue(
            @MaxBytes(64) String contract,
            @MaxBytes(MAX_DUE_BYTES) Bytes call) implements Call<Void> {
        /** Rejects what a {@link Part} rejects. */
        public RunDue {
            SoleCalls.requireNone(new ContractId(contract), call);
        }

        /** The call bytes of a transaction for the contract {@link #ID}. */
        public Bytes encode() {
            return CODEC.encode(this);
        }
    }

    /** The contract does not list the call as due. Mostly another keeper was first. */
    @Label(in = "en", value = "The call is not due.")
    @Label(in = "nl", value = "De opdracht is niet aan de beurt.")
    public record NotDue() implements Reason {}

    /** The calls have more events or longer answers together than a receipt holds. */
    @Label(in = "en", value = "The calls have more than 64 events or 4096 bytes of answers together; send fewer.")
    @Label(
            in = "nl",
            value = "De opdrachten geven samen meer dan 64 meldingen of 4096 bytes antwoord; stuur er minder.")
    public record ReceiptFull() implements Reason {}

    /** An earlier call of the batch has ended or moved the sender's membership. */
    @Label(in = "en", value = "An earlier call has removed the sender from its organisation.")
    @Label(in = "nl", value = "Een eerdere opdracht heeft de afzender uit zijn organisatie verwijderd.")
    public record SenderRemoved() implements Reason {}

    /** The governors have called this contract. */
    @Label(in = "en", value = "A proposal lists its calls itself.")
    @Label(in = "nl", value = "Een voorstel noemt zijn opdrachten zelf.")
    public record InProposal() implements Reason {}

    /** The typed answers to the calls of a batch. Immutable. */
    public static final class Answers {
        private final List<Call<?>> calls;
        private final List<Object> answers = new ArrayList<>(); // null for a call that answers nothing

        /**
         * Reads the result in the receipt of a batch.
         *
         * @param codecs as for {@link Batch#of}
         */
        public Answers(List<? extends Call<?>> calls, Function<Class<?>, ContractCodec> codecs, Bytes result)
                throws MalformedException {
            this(calls, codecs, Batch.of(calls, codecs).answers(result));
        }

        /** Reads one encoded answer for each call, as the step of an order gives them. */
        public Answers(List<? extends Call<?>> calls, Function<Class<?>, ContractCodec> codecs, List<Bytes> encoded)
                throws MalformedException {
            if (encoded.size() != calls.size()) {
                throw new MalformedException(encoded.size() + " answers to " + calls.size() + " calls");
            }
            this.calls = List.copyOf(calls);
            for (int i = 0; i < calls.size(); i++) {
                Call<?> call = calls.get(i);
                answers.add(codecs.apply(call.getClass()).answer(call, encoded.get(i)));
            }
        }

        /**
         * The answer to one of the calls; null if it answers nothing.
         *
         * @throws IllegalArgumentException unless the batch has the call exactly once; see {@link #get}
         */
        @SuppressWarnings("unchecked")
        public <R> R of(Call<R> call) {
            int[] places = IntStream.range(0, calls.size())
                    .filter(place -> calls.get(place).equals(call))
                    .toArray();
            if (places.length != 1) {
                throw new IllegalArgumentException(
                        "the batch has this " + call.getClass().getSimpleName() + " " + places.length
                                + " times; ask for an answer by its place, with get");
            }
            return (R) answers.get(places[0]);
        }

        /** The answer to the call at a place, from 0; null if it answers nothing. */
        public Object get(int place) {
            return answers.get(place);
        }

        @Override
        public String toString() {
            return answers.toString();
        }
    }

    /** Has no settings. */
    public BatchContract() {
        super(ID.name(), 1);
        labels("en", BatchLabels.ENGLISH);
        labels("nl", BatchLabels.DUTCH);
        call(Batch.class, BatchContract::runAll);
        act(RunDue.class, BatchContract::runDue);
    }

    /** The calls of other contracts that a transaction has this one make; none if it is no call of this contract. */
    public static List<Part> partsOf(Transaction body) {
        Call<?> call = callOrNull(body);
        if (call instanceof RunDue due) {
            return List.of(new Part(due.contract(), due.call()));
        }
        return call instanceof Batch batch ? batch.calls() : List.of();
    }

    /** Whether a transaction is a {@link RunDue}, whose one part has another sender than the transaction. */
    public static boolean isRunDue(Transaction body) {
        return callOrNull(body) instanceof RunDue;
    }

    /**
     * The encoded answer to each of {@link #partsOf}; none unless the transaction is a batch that has succeeded.
     *
     * @param outcome from the transaction's receipt
     */
    public static List<Bytes> answersOf(Transaction body, Outcome outcome) throws MalformedException {
        return callOrNull(body) instanceof Batch batch && outcome instanceof Outcome.Succeeded succeeded
                ? batch.answers(succeeded.result())
                : List.of();
    }

    private static Call<?> callOrNull(Transaction body) {
        try {
            return body.contract().equals(ID) ? CODEC.call(body.call()) : null;
        } catch (MalformedException e) { // a block may have any bytes as a call
            return null;
        }
    }

    private static List<Bytes> runAll(Batch batch, CallContext context) throws ContractRevert {
        SystemContext system = outermost(context);
        boolean hasMembers = system.hasCall(Genesis.MEMBERS_CONTRACT.name(), "");
        Membership admitted = hasMembers ? context.membership(context.sender()) : null;
        List<Bytes> answers = new ArrayList<>();
        int answerBytes = LENGTH_BYTES;
        for (Part part : batch.calls()) {
            int place = answers.size();
            try {
                // Admission has checked the sender for the state before the first call only.
                require(
                        place == 0 || !hasMembers || admitted.equals(context.membership(context.sender())),
                        new SenderRemoved());
                Bytes answer = system.callAs(context.sender(), new ContractId(part.contract()), part.call());
                answerBytes += LENGTH_BYTES + answer.size();
                require(
                        answerBytes <= Outcome.MAX_RESULT && system.eventCount() <= Receipt.MAX_EVENTS,
                        new ReceiptFull());
                answers.add(answer);
            } catch (ContractRevert e) {
                throw e.inCall(place);
            }
        }
        return answers;
    }

    private static void runDue(RunDue due, CallContext context) throws ContractRevert {
        SystemContext system = outermost(context);
        ContractId contract = new ContractId(due.contract());
        require(system.dueCalls(contract).contains(due.call()), new NotDue());
        system.callAs(KEEPER, contract, due.call());
    }

    /** Voters read the calls of a proposal one by one, and its checks look at each. Neither would see into a batch. */
    private static SystemContext outermost(CallContext context) throws ContractRevert {
        SystemContext system = (SystemContext) context;
        require(system.isOutermost(), new InProposal());
        return system;
    }
}
