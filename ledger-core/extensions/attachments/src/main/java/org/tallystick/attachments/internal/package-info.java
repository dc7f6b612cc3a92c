/**
 * Stores, replicates and erases off-chain attachments, outside consensus.
 * {@link org.tallystick.attachments.internal.AttachmentService} wires the components, which access their node only through an
 * {@link org.tallystick.spi.attachments.AttachmentLink}.
 *
 * <ul>
 * <li>Storage: {@code CustodianStore}, with {@code SealedFiles}, {@code KeyRing} and {@code AttachmentAccessLog}.
 * <li>Background tasks: {@code CustodianTaskScheduler} runs {@code CustodianReconciler}, {@code ErasureConfirmer},
 *     {@code RetentionEnforcer}, {@code Replicator} and {@code CustodyAuditor}.
 * <li>Application requests: {@code Depositor}, {@code AttachmentReader} and {@code SubjectAccess}.
 * <li>Peer protocol: {@code CustodianClient} and {@code AttachmentServer}, over a {@code SealedChannel}.
 * </ul>
 *
 * <p>A task may access the disk but never waits for another thread: anything that needs a peer, a block or a delay returns a
 * future. The simulator can therefore run this code unchanged. Only the blocking API methods wait, on the application's thread.
 *
 * <p>The manual's page on attachments specifies commitments, encrypted files and log entries. A custodian also stores:
 *
 * <ul>
 * <li>Keys: pages of 256, each encrypted with its own key; the page keys are in an index encrypted with the vault's
 *     root key.
 * <li>Header of that index: SHA-256 of chain id and node {@code key}, the 32-byte store id, its generation {@code u64},
 *     {@code u8} 1 while a loss is being declared.
 * <li>{@code mirror}: the record {@code attachments} below, for the mirror; or 32 random bytes while the mirror's id is
 *     unknown.
 * <li>{@code clock}: on a sole validator, the trusted time and the time after an unsettled jump, both {@code i64}.
 * <li>{@code file-count}: the number of files ever stored {@code u64}, and of attachments currently stored {@code u64}.
 * <li>Record {@code attachments} in the column family {@code META}: the store id, the number of files ever stored, the
 *     day of the last read {@code u64}, that day's entry count {@code u64}.
 * <li>Record {@code used-by-holder} in {@code META}: the byte 1, once the node has run as a custodian on these blocks.
 *     A restore omits it.
 * <li>{@code log-DAY}: for each entry: the entry; day {@code u32} and number {@code u32} of the attachment's previous
 *     entry, or 0 and 2^31 - 1; the first 8 bytes of the SHA-256 of the payer's name.
 * <li>{@code log-summary}: the number of attachments {@code u64}; for each, its commitment and the day and number of
 *     its last entry; for each day and payer, the day, its entry count {@code u32} and the payer; SHA-256 of all the
 *     above. A node rebuilds it from the log.
 * <li>{@code derived}: UTF-8. The SHA-256 of all following lines in hexadecimal, then one line per location of derived
 *     data: 16 random hexadecimal digits, a space, its description.
 * <li>{@code log-index}: the time since which the log is complete {@code u64}; 1,024 slots of day {@code u32} and entry
 *     count {@code u32}, indexed by the day modulo 1,024.
 * </ul>
 */
package org.tallystick.attachments.internal;
