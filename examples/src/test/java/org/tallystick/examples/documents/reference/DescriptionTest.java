package org.tallystick.examples.documents.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class DescriptionTest {
    @Test
    void aCommentBecomesMarkdown() {
        Description description = new Description("FULL", """
                 The {@link Ledger#head()} is
                 old.

                 <p>Retry: no.

                 <p>Remedy: Set {@code peers}; see {@code ledger-core/docs/run/operating.md#first-steps}.

                 @param height the block
                     height
                """);

        assertThat(description.meaning()).isEqualTo("The `Ledger.head()` is old.");
        assertThat(description.retry()).isEqualTo("no");
        assertThat(description.remedy()).isEqualTo("Set `peers`; see [First steps](../run/operating.md#first-steps).");
        assertThat(description.parameter("height")).isEqualTo("the block height");
    }

    @Test
    void aMissingDescriptionOrRemedyFailsWithTheNameOfTheDeclaration() {
        assertThatThrownBy(new Description("FULL", "")::meaning).hasMessageContainingAll("FULL", "a description");
        assertThatThrownBy(new Description("FULL", "It is full.")::remedy).hasMessageContainingAll("FULL", "Remedy");
    }
}
