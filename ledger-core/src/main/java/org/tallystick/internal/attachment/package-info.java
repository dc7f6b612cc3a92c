/**
 * Keeps, transfers and erases attachments, beside consensus. {@link org.tallystick.internal.attachment.AttachmentService} puts
 * the parts together; they reach their node only through an {@link org.tallystick.internal.attachment.AttachmentLink}.
 *
 * <ul>
 *   <li>Storing: {@code HolderStore}, with {@code SealedFiles}, {@code KeyRing} and {@code ReadingLog}.
 *   <li>Duties: {@code HolderDuties} starts {@code HolderRound}, {@code ErasureConfirmer}, {@code RetentionEnforcer},
 *       {@code Replicator} and {@code CustodyAuditor}.
 *   <li>The application's requests: {@code Depositor}, {@code AttachmentReader} and {@code SubjectAccess}.
 *   <li>Other nodes: {@code HolderClient} asks and {@code AttachmentServer} answers, through a {@code SealedChannel}.
 * </ul>
 *
 * <p>A task may use the disk, but never waits for another thread: what needs a peer, a block or time returns a future. So the
 * simulator runs this code as it is. Only the blocking methods of the API wait, on the application's thread.
 */
package org.tallystick.internal.attachment;
