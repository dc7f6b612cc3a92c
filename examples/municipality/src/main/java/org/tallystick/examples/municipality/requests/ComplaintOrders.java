package org.tallystick.examples.municipality.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.Complaint;
import org.tallystick.examples.municipality.Complaint.ComplaintFinding;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.requests.RequestOperations.CloseComplaint;
import org.tallystick.model.Hash;

/** Closes complaints through orders, so that the auditor sees two officers' names. Neither may dismiss a complaint about
 * their own work. */
final class ComplaintOrders {
    private final Town town;
    private final Complaints complaints;
    private final OrderKind closing = Town.orderKind("close-complaint")
            .notes(this::notes)
            .checkApprover(this::checkSigners)
            .onEnded(this::leaveInbox);

    ComplaintOrders(Town town, Complaints complaints) {
        this.town = town;
        this.complaints = complaints;
    }

    OrderKind kind() {
        return closing;
    }

    Draft close(CloseComplaint operation, WriteRequest request) {
        Hash id = town.dossiers().get(operation.id(), Complaint.class).id();
        // Read before the check, so that an inquiry that has since left the inbox cannot be put back.
        Optional<Version<Inquiry>> open = inquiryOf(id);
        Operation.require(complaints.isOpen(id), "Overtaken");
        ComplaintFinding outcome = new ComplaintFinding(id, operation.isUpheld());
        requireImpartial(outcome, request.staff().orElseThrow());
        Optional<String> text = Optional.of(TypedText.required(operation.text(), Questions.MAX_LENGTH));
        open.ifPresent(words -> request.file(words.revise(words.value().with(text, true))));
        Edit<ComplaintFinding> finding = Edit.create(Complaint.findingOf(id), outcome);
        return request.prepare(closing, town.dossiers().adoption(request.draft(finding)));
    }

    private void checkSigners(Content order, Staff approver) {
        findingsOf(order).forEach(finding -> {
            order.summary().preparer().ifPresent(preparer -> requireImpartial(finding, preparer.staff()));
            requireImpartial(finding, approver);
        });
    }

    private void requireImpartial(ComplaintFinding finding, Staff officer) {
        if (!finding.isUpheld()) {
            Version<Complaint> complaint = town.dossiers().get(finding.complaint(), Complaint.class);
            Operation.require(!complaints.recusedFrom(complaint).contains(officer.person()), "InvolvedInComplaint");
        }
    }

    private void leaveInbox(Content order, Clerk clerk) {
        findingsOf(order)
                .filter(finding -> !complaints.isOpen(finding.complaint()))
                .flatMap(finding -> inquiryOf(finding.complaint()).stream())
                .filter(words -> words.value().isOpen())
                .forEach(words ->
                        clerk.file(words.revise(words.value().with(words.value().answer(), false))));
    }

    private Optional<Version<Inquiry>> inquiryOf(Hash complaint) {
        return town.dossiers().find(Complaints.questionOf(complaint), Inquiry.class);
    }

    private static Stream<ComplaintFinding> findingsOf(Content order) {
        return order.adoptions(ComplaintFinding.class).stream()
                .map(adoption -> adoption.after().value());
    }

    private List<Note> notes(Content order) {
        List<Note> notes = new ArrayList<>();
        findingsOf(order).forEach(finding -> {
            notes.add(finding.isUpheld() ? Note.of("ComplaintUpheld") : Note.warning("ComplaintDismissed"));
            inquiryOf(finding.complaint())
                    .map(Version::value)
                    .ifPresent(words -> notes.add(Note.of(
                            "ComplaintWords",
                            "text",
                            words.text(),
                            "answer",
                            words.answer().orElse(""))));
            town.dossiers().find(finding.complaint(), Complaint.class).stream()
                    .flatMap(complaint -> complaints.view(complaint, true).involved().stream())
                    .forEach(officer -> notes.add(Note.warning("ComplaintInvolves", "name", officer.name())));
        });
        return notes;
    }
}
