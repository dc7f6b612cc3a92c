package org.tallystick.consensus.mutants;

import java.util.List;
import org.tallystick.consensus.mutants.Mutant.Edit;

/** Bugs of the code that keeps and erases attachments. {@link AttachmentHunt} searches for them. */
final class AttachmentMutants {

    private static final String ATTACHMENT =
            "ledger-core/extensions/attachments/src/main/java/org/tallystick/attachments/internal/";

    static final Mutant SERVES_AFTER_START = Mutant.of(
            "attachments served before the node has caught up",
            new Edit(
                    ATTACHMENT + "CustodianLease.java",
                    "renewals.await(this::isCurrent, CATCH_UP_TIMEOUT)",
                    "renewals.await(() -> true, CATCH_UP_TIMEOUT)"));

    static final Mutant CONFIRMS_EARLY = Mutant.of(
            "an erasure counts before its key is destroyed",
            new Edit(
                    ATTACHMENT + "ErasureExecutor.java",
                    "eraseDue();",
                    "progress = new Progress(progress.history(), carriedOut); eraseDue();"));

    static final Mutant DESTROYS_LIVE_KEYS = Mutant.of(
            "an erasure destroys the keys of slots that are in use again",
            new Edit(ATTACHMENT + "SealedFiles.java", "dirty.clear();", ""));

    static final List<Mutant> ALL = List.of(SERVES_AFTER_START, CONFIRMS_EARLY, DESTROYS_LIVE_KEYS);

    private AttachmentMutants() {}
}
