package org.tallystick.codec;

import java.util.List;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;

/** The canonical encoding of a ledger's governors, in the genesis and in a configuration. */
final class GovernanceCodec {
    private static final int VERSION = 1;
    private static final int MAX_NAME = 64;

    private GovernanceCodec() {}

    static void write(Governance governance, CanonicalWriter out) {
        out.u8(VERSION).u8(governance.governors().size());
        for (Governor governor : governance.governors()) {
            out.text(governor.name()).hash(governor.account().hash()).publicKey(governor.recoveryKey());
        }
        out.u8(governance.threshold()).u8(governance.recoveryThreshold()).u64(governance.delayMs());
    }

    static Governance read(CanonicalReader in) throws MalformedException {
        in.version("governors", VERSION);
        int count = in.u8("number of governors");
        return in.part("governors", all -> {
            List<Governor> governors = all.list(
                    count,
                    reader -> new Governor(
                            reader.text("governor's name", MAX_NAME),
                            new AccountId(reader.hash("governor's account")),
                            reader.publicKey("governor's recovery key")));
            return new Governance(governors, all.u8("threshold"), all.u8("recovery threshold"), all.u64("delay"));
        });
    }
}
