package org.tallystick.internal.common.schema;

import java.util.List;
import org.tallystick.model.Parameters;

/** The versions of the built-in contracts, which follow the protocol. A genesis or release always names version 1. */
public final class BuiltInVersions {
    private static final List<String> CHANGED_IN_PROTOCOL_3 = List.of("attachments", "batch", "kv", "log", "token");

    private BuiltInVersions() {}

    /** Returns the version of a built-in contract that a protocol has; 1 for any other name. */
    public static int versionIn(int protocol, String name) {
        return protocol >= 3 && CHANGED_IN_PROTOCOL_3.contains(name) ? 2 : 1;
    }

    /** Returns whether a version of a contract has one of its nested classes; see {@link SinceProtocol}. */
    public static boolean hasRecord(String name, int version, Class<?> type) {
        SinceProtocol since = type.getDeclaredAnnotation(SinceProtocol.class);
        return since == null || version >= versionIn(since.value(), name);
    }

    /** Describes a query that a version of a contract cannot decode, and names the upgrade if a later version may know it. */
    public static String describeUnreadQuery(String name, int version, String problem) {
        int latest = Parameters.MAX_PROTOCOL;
        return version < versionIn(latest, name)
                ? "this needs protocol " + latest
                        + ", unless it is malformed; a governor can run: tallystick propose protocol " + latest
                        + ". The " + problem
                : problem;
    }
}
