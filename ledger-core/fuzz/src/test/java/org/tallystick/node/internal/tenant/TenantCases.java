package org.tallystick.node.internal.tenant;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A tenant's file in the registry of a host. */
public final class TenantCases {
    private TenantCases() {}

    public static FuzzCase record(Hash chainId) {
        TenantRecord tenant =
                new TenantRecord(chainId, "shop", TenantRecord.Stage.HERE, 1, new HostRef("host", ""), false);
        return FuzzCase.of(
                "tenant record",
                List.of(Bytes.utf8(tenant.toJson())),
                input -> TenantRecord.parse(new String(input.toArray(), StandardCharsets.UTF_8)));
    }
}
