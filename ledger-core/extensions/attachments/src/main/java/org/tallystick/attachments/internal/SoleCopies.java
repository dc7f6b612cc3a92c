package org.tallystick.attachments.internal;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.Parties;
import org.tallystick.model.SafeText;

/** The retention classes whose stored attachments have only this node's copy, because it has no mirror. Thread-safe. */
final class SoleCopies {
    private final CustodianContext context;
    private final Set<DataClass> classes = ConcurrentHashMap.newKeySet();

    SoleCopies(CustodianContext context) {
        this.context = context;
    }

    /** Whether this node's signature alone lets a call register an attachment of the class. */
    static boolean isSoleCustodian(CustodianContext context, ClassRules rules, DataClass dataClass) {
        return rules.isCustody(List.of(context.registry().self()), dataClass.organisation());
    }

    /** Notes that this node stores an attachment of the class. */
    void add(DataClass dataClass) {
        if (context.mirror().isLacking() && isSole(dataClass)) {
            classes.add(dataClass);
        }
    }

    /** Forgets the classes that have another custodian by now. */
    void review() {
        classes.removeIf(dataClass -> context.files().all().isEmpty() || !isSole(dataClass));
    }

    void clear() {
        classes.clear();
    }

    private boolean isSole(DataClass dataClass) {
        return isSoleCustodian(context, context.registry().rules(dataClass), dataClass);
    }

    List<String> warnings() {
        List<String> names = classes.stream()
                .map(dataClass -> Parties.of(dataClass).isPresent() ? "private data" : SafeText.quote(dataClass.name()))
                .distinct()
                .sorted()
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of("This node has the only copy of the attachments in " + String.join(", ", names)
                        + ", and a backup does not contain them. To make a second copy, " + AttachmentMirror.SETTING
                        + ".");
    }
}
