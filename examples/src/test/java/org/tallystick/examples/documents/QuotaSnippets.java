package org.tallystick.examples.documents;

import java.util.Optional;
import org.tallystick.api.AccountClient;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contract.members.QuotaRecords.SetDefaultQuota;
import org.tallystick.contract.members.QuotaRecords.SetQuota;

/** The code of the guide on quotas, so that it is compiled. */
final class QuotaSnippets {
    private QuotaSnippets() {}

    static Call<?>[] decision() {
        Call<?>[] calls = {
            new SetDefaultQuota(new Quota(100 << 20, 1 << 30)),
            new SetQuota("delft", Optional.of(new Quota(500 << 20, 2L << 30)))
        };
        return calls;
    }

    static void divide(AccountClient gatekeeper) throws Exception {
        Optional<Quota> small = Optional.of(new Quota(1 << 20, 1 << 20));
        gatekeeper.call(new SetAccountQuota("delft", Optional.empty(), small)).get();
    }
}
