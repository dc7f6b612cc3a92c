package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentsContract;

/** Waits for the nodes of a new class, which need a moment to check in with their consent. Thread-safe. */
final class ConsentWaiter {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final RegisterClient register;
    private final Set<String> consents;
    private final ChangeSignal finalBlocks;

    /** {@code consents} are the organisations for which the operator lets this node hold, beside its own. */
    ConsentWaiter(RegisterClient register, Set<String> consents, ChangeSignal finalBlocks) {
        this.register = register;
        this.consents = consents;
        this.finalBlocks = finalBlocks;
    }

    /** Completes with the rules of a class as soon as they suffice, waiting cannot help, or the patience has run out. */
    CompletableFuture<ClassRules> rulesOnce(DataClass dataClass, Predicate<ClassRules> suffices) {
        Predicate<ClassRules> isSettled = suffices.or(rules -> !mayImprove(rules, dataClass));
        ClassRules present = register.rules(dataClass);
        if (isSettled.test(present)) {
            return completedFuture(present);
        }
        return finalBlocks
                .await(() -> isSettled.test(register.rules(dataClass)), PATIENCE)
                .thenApply(settled -> register.rules(dataClass));
    }

    /** A node that will not hold the class has nothing to wait for. */
    private boolean mayImprove(ClassRules rules, DataClass dataClass) {
        return !rules.invited().isEmpty() && (rules.isHeldBy(register.self()) || willConsent(rules, dataClass));
    }

    private boolean willConsent(ClassRules rules, DataClass dataClass) {
        boolean holdsForIt = consents.contains(dataClass.organisation())
                || consents.contains(AttachmentsContract.EVERY_ORGANISATION);
        return rules.invited().stream()
                .filter(register::isSelf)
                .anyMatch(self -> holdsForIt || self.organisation().equals(dataClass.organisation()));
    }
}
