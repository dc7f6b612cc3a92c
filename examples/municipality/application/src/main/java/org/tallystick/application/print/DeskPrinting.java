package org.tallystick.application.print;

import java.util.Optional;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.PrintService.DeskCode;
import org.tallystick.application.PrintService.SecondShare;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Request;
import org.tallystick.application.Secrets;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.print.PrintRecords.DeskPrint;
import org.tallystick.application.print.PrintRecords.ShareHandout;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Hands out the two shares of a code to two persons. The first share is random and is never stored. The second is derived from
 * a random dossier id, so every attempt has new shares. Thread-safe.
 */
record DeskPrinting(Kit kit) {
    DeskCode start(WriteRequest request, char kind, String page) {
        Hash person = request.staff().map(Staff::person).orElseThrow(() -> Operation.rejection("NotAllowed"));
        Version<DeskPrint> draft = request.draft(Edit.create(new DeskPrint(person, String.valueOf(kind), page)));
        PrintedCode first = PrintedCode.share(kind, /* isFirst= */ true, Secrets.random());
        return new DeskCode(
                PrintedCode.ofShares(first, secondShareOf(draft)),
                first,
                kit.dossiers().adoption(draft));
    }

    /** The handout is filed before the response, and the ledger accepts only one first version. */
    SecondShare takeSecondShare(Hash order, WriteRequest request) {
        Version<DeskPrint> print = awaiting(order, request).orElseThrow(() -> Operation.rejection("NoShareForYou"));
        request.file(Edit.create(
                handoutIdOf(print),
                new ShareHandout(request.staff().orElseThrow().person())));
        return new SecondShare(secondShareOf(print).text(), print.value().page());
    }

    /** Returns the code whose second share the caller may take. Compares persons, so that a second key gains nothing. */
    Optional<Version<DeskPrint>> awaiting(Hash order, Request request) {
        Optional<Hash> person = request.staff().map(Staff::person);
        return kit.orders().find(order).filter(content -> isApprovedBy(content, person)).stream()
                .flatMap(content -> content.adoptions(DeskPrint.class).stream())
                .map(Adoption::after)
                .filter(print -> print.stage() == Stage.CURRENT)
                .filter(print -> !person.equals(Optional.of(print.value().firstHolder())))
                .filter(print -> kit.dossiers()
                        .find(handoutIdOf(print), ShareHandout.class)
                        .isEmpty())
                .findFirst();
    }

    private static boolean isApprovedBy(Content order, Optional<Hash> person) {
        return person.isPresent()
                && order.summary()
                        .approver()
                        .map(approver -> approver.staff().person())
                        .equals(person);
    }

    private PrintedCode secondShareOf(Version<DeskPrint> print) {
        return PrintedCode.share(
                print.value().codeKind().charAt(0),
                /* isFirst= */ false,
                kit.secret("kit second share " + print.id().toHex()));
    }

    private static Hash handoutIdOf(Version<DeskPrint> print) {
        return Sha256.hash(Bytes.utf8("kit share handout " + print.id().toHex()));
    }
}
