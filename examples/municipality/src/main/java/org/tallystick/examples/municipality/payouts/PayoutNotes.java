package org.tallystick.examples.municipality.payouts;

import java.util.Map;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Creditor;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;

/** Builds approver notes about one payee. If this node does not know the name, the key ends with {@code .unnamed}. */
final class PayoutNotes {
    private PayoutNotes() {}

    static Note about(String key, PayoutRow row) {
        return about(key, row.id().payee(), row.creditor(), row.title(), row.cents());
    }

    static Note about(String key, Payee payee, Creditor creditor, String title, long cents) {
        Map<String, Object> values = Map.of(
                "name", creditor.name(),
                "iban", creditor.iban(),
                "holder", creditor.holder(),
                "pseudonym", payee.account().hash().shortHex(),
                "title", title,
                "cents", cents);
        return new Note(
                "payouts." + key + (creditor.name().isEmpty() ? ".unnamed" : ""), values, /* isWarning= */ false);
    }

    static Note warning(String key, PayoutRow row) {
        Note plain = about(key, row);
        return new Note(plain.key(), plain.values(), /* isWarning= */ true);
    }
}
