package org.tallystick.spring;

import org.tallystick.contract.Call;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * A transactional outbox: a call reaches the ledger only if the application's database transaction commits, and then takes effect
 * once. The bean exists if the application has Spring Modulith's event publication registry, which stores the calls. Thread-safe.
 *
 * <p>The publications have the {@code listener_id} {@code tallystick-outbox}, and a large call takes several rows.
 * Modulith's settings for resubmission do not apply. A call that meets a temporary condition of the ledger is retried
 * with a delay that doubles up to 15 minutes. One that was stored for another account or chain id is left to an
 * instance with that account. After a crash, or if instances share an account, {@link Reverted} can be published twice,
 * or with the code {@code idempotency-key-reused}.
 */
@Experimental
public interface LedgerOutbox {
    /**
     * Stores a call in the current database transaction, without contacting the ledger. Once the commit is durable, the application's
     * account sends it until it is final, also after a restart. Calls are not ordered. Below protocol 3, where idempotency keys
     * expire, a call that is still pending after half of their lifetime is reported instead of sent.
     *
     * @param idempotencyKey unique among the account's writes, such as {@code "sale-4711"}; stored on-chain
     * @throws IllegalStateException if no transaction is active
     * @throws IllegalArgumentException if the key is not 1 to 128 printable ASCII characters, no contract declares the call,
     *     or it is larger than its contract allows
     */
    void call(String idempotencyKey, Call<?> call);

    /**
     * The application event for a call that has reverted, and is not sent again. It is published in the database transaction that
     * removes the call from the outbox. If a listener throws, the call stays there.
     *
     * @param code as in {@link org.tallystick.api.RevertedException#code()}
     */
    record Reverted(String idempotencyKey, String code, Hash transactionId) {}
}
