package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;

class OutboxOutcomesTest {
    @Test
    void aConditionOfTheLedgerIsRetriedAndLeavesTheKeyOpen() {
        assertThat(List.of(
                        new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES),
                        new Outcome.Failed(Outcome.Cause.UNKNOWN_CONTRACT),
                        reverted("shipping", "unknown-contract"),
                        reverted("shipping", "index-not-ready"),
                        reverted("access", "Stopped"),
                        reverted("members", "StateQuotaExceeded")))
                .allMatch(outcome -> OutboxOutcomes.obstacle(outcome).isPresent())
                .noneMatch(OutboxOutcomes::needsClosedKey);
    }

    @Test
    void aVerdictOfTheContractIsFinalOnceTheKeyIsClosed() {
        assertThat(List.of(
                        new Outcome.Failed(Outcome.Cause.EXCEPTION),
                        reverted("till", "NoPrice"),
                        reverted("till", "Stopped")))
                .allMatch(outcome -> OutboxOutcomes.obstacle(outcome).isEmpty())
                .allMatch(OutboxOutcomes::needsClosedKey);
    }

    @Test
    void aUsedKeyIsFinalAtOnce() {
        assertThat(List.of(
                        new Outcome.Succeeded(Bytes.EMPTY),
                        new Outcome.Repeated(Bytes.EMPTY, Hash.ZERO),
                        reverted("till", Outcome.IDEMPOTENCY_KEY_REUSED)))
                .allMatch(outcome -> OutboxOutcomes.obstacle(outcome).isEmpty())
                .noneMatch(OutboxOutcomes::needsClosedKey);
    }

    private static Outcome reverted(String contract, String code) {
        return new Outcome.Reverted(new ContractId(contract), code, Bytes.EMPTY);
    }
}
