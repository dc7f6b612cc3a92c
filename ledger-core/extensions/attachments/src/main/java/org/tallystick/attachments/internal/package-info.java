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
 */
package org.tallystick.attachments.internal;
