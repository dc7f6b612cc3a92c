package org.tallystick.application.mail;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.model.Outcome;
import org.tallystick.support.AtomicFiles;

/** Writes each message to a pickup folder as {@code ID.eml}, atomically. */
record FolderMailTransport(Path folder) implements MailTransport {
    @Override
    public Outcome send(MimeMessage message) throws MessagingException, IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        message.writeTo(content);
        String id = message.getMessageID().replaceAll("^<|@.*", "");
        AtomicFiles.replaceOwnerOnly(
                AtomicFiles.createDirectories(folder).resolve(id + ".eml"), out -> out.write(content.toByteArray()));
        return Outcome.ACCEPTED;
    }
}
