package org.tallystick.gateway.internal.response;

import java.util.Map;
import org.tallystick.contract.RecordBinder;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.NodeId;

/** The gateway's {@link RecordBinder}. Values use the same format as contract values, and empty optionals are omitted. */
public final class ResponseJson {
    private static final RecordBinder BINDER = new RecordBinder(member -> member.setAccessible(true))
            .writing(ContractId.class, ContractId::toString)
            .writing(NodeId.class, NodeId::toString)
            .writing(Map.class, plain -> plain); // such as a schema, whose numbers stay numbers

    private ResponseJson() {}

    /** The document as JSON in UTF-8. */
    static Bytes bytes(Object document) {
        return Bytes.utf8(text(document));
    }

    /** The document as JSON on one line. */
    public static String text(Object document) {
        return BINDER.write(document);
    }

    /** Whether values of a type are written as JSON objects. */
    public static boolean isObject(Class<?> type) {
        return BINDER.isWrittenAsRecord(type);
    }
}
