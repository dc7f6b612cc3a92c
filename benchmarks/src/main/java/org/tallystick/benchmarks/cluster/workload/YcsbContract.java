package org.tallystick.benchmarks.cluster.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Bytes;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** The YCSB table (Cooper et al., SoCC 2010). Each record is one state value, which any sender may update. */
public final class YcsbContract extends RecordContract {
    static final int FIELDS = 10;
    static final int FIELD_BYTES = 100;

    /** The maximum number of records inserted per call. */
    static final int MAX_INSERTED = 16;

    /** The fields of a record. */
    public record Row(@MaxItems(FIELDS) List<@MaxBytes(FIELD_BYTES) Bytes> fields) {}

    /** Inserts records with consecutive keys; existing records are left unchanged. */
    public record Insert(int first, @MaxItems(MAX_INSERTED) List<Row> rows) implements Call<Void> {}

    /** Replaces one field of a record, by zero-based index. */
    public record Update(
            int key, int field, @MaxBytes(FIELD_BYTES) Bytes value) implements Call<Void> {}

    /** Reads all fields of a record. */
    public record Read(int key) implements Query<Optional<Row>> {}

    /** The record or the field does not exist. */
    public record UnknownField(int key, int field) implements Reason {}

    private final StateMap<Integer, Row> rows = unorderedTable("usertable", Integer.class, Row.class);

    /** Registers the call and query handlers. */
    public YcsbContract() {
        super("ycsb", 1);
        voidCall(Insert.class, this::insert);
        voidCall(Update.class, this::update);
        query(Read.class, (read, state) -> rows.get(state, read.key()));
    }

    private void insert(Insert call, CallContext context) {
        for (int i = 0; i < call.rows().size(); i++) {
            int key = Math.addExact(call.first(), i);
            if (rows.get(context, key).isEmpty()) {
                rows.put(context, key, call.rows().get(i));
            }
        }
    }

    private void update(Update call, CallContext context) throws ContractRevert {
        List<Bytes> fields =
                new ArrayList<>(rows.get(context, call.key()).map(Row::fields).orElse(List.of()));
        require(call.field() >= 0 && call.field() < fields.size(), new UnknownField(call.key(), call.field()));
        fields.set(call.field(), call.value());
        rows.put(context, call.key(), new Row(fields));
    }
}
