package org.tallystick.storage.attachments;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.spi.storage.KeyVault;

/**
 * The root key in a file, under a passphrase (PBKDF2-HMAC-SHA-256, AES-256-GCM). The file is smaller than a sector and is
 * overwritten in place, which is atomic and leaves no old copy in the file system. An SSD, a copy-on-write file system or a
 * snapshot can still keep one; against that, implement {@link KeyVault} on a TPM or HSM.
 */
public final class FileKeyVault implements KeyVault {
    private static final int SALT = 16;
    private static final int ITERATIONS = 100_000;

    private final Path file;
    private final char[] passphrase;
    private AesGcm cipher;

    private FileKeyVault(Path file, char[] passphrase) {
        this.file = file.toAbsolutePath();
        this.passphrase = passphrase.clone();
    }

    /** In a file that is made when the node becomes a holder. */
    public static FileKeyVault at(Path file, char[] passphrase) {
        return new FileKeyVault(file, passphrase);
    }

    @Override
    public Optional<byte[]> root() throws IOException {
        if (Files.notExists(file)) { // one that cannot be looked at is not absent
            return Optional.empty();
        }
        byte[] all = Arrays.copyOf(Files.readAllBytes(file), SALT + AesGcm.KEY_SIZE + AesGcm.OVERHEAD);
        AesGcm tried = cipher == null ? derive(Arrays.copyOf(all, SALT)) : cipher;
        byte[] root = tried.open(0, Arrays.copyOfRange(all, SALT, all.length))
                .orElseThrow(() -> new IOException("wrong passphrase for " + file + ", or it is damaged"));
        cipher = tried;
        return Optional.of(root);
    }

    @Override
    public void replace(byte[] root) throws IOException {
        if (root().isPresent()) {
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rwd")) {
                out.seek(SALT);
                out.write(cipher.seal(0, root));
            }
        } else {
            byte[] salt = AesGcm.random(SALT);
            cipher = derive(salt);
            Files.createDirectories(file.getParent());
            byte[] sealed = cipher.seal(0, root);
            OwnerOnlyFile.create(
                    file,
                    ByteBuffer.allocate(SALT + sealed.length)
                            .put(salt)
                            .put(sealed)
                            .array(),
                    JdkProvider.random());
        }
    }

    private AesGcm derive(byte[] salt) {
        try {
            return new AesGcm(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256", JdkProvider.JCE.get())
                    .generateSecret(new PBEKeySpec(passphrase, salt, ITERATIONS, 256))
                    .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2", e);
        }
    }
}
