package org.tallystick.internal.execution;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.token.TokenContract;

/** The contracts of the library. They have no state of their own, so all nodes of a JVM share them. */
public final class BuiltInContracts {
    static final AccessContract ACCESS = new AccessContract();
    static final AccountsContract ACCOUNTS = new AccountsContract();
    static final AttachmentsContract ATTACHMENTS = new AttachmentsContract();
    static final BatchContract BATCH = new BatchContract();
    static final MembersContract MEMBERS = new MembersContract();

    private static final List<RecordContract> SHARED =
            List.of(ACCESS, ACCOUNTS, ATTACHMENTS, MEMBERS, new RegistryContract(), new TokenContract());

    private static final List<Class<?>> SHARED_CLASSES =
            SHARED.stream().<Class<?>>map(Object::getClass).toList();

    private BuiltInContracts() {}

    /** Whether a call of a contract runs only code of the library, and so needs no brake. */
    public static boolean runsOnlyOwnCode(Contract<?> contract) {
        return SHARED_CLASSES.contains(contract.getClass());
    }

    /** Those that a ledger can list, with the governance contract that knows its engine; so all but {@code batch}. */
    public static List<RecordContract> with(GovernanceContract governance) {
        return Stream.concat(SHARED.stream(), Stream.of(governance)).toList();
    }
}
