package org.tallystick.projection;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Makes jars as a build would. */
public final class Jars {
    private Jars() {}

    /** A jar with some top-level classes and all that is nested in them. */
    public static byte[] of(Class<?>... types) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Class<?> type : types) {
                for (Class<?> member : type.getNestMembers()) {
                    String name = member.getName().replace('.', '/') + ".class";
                    jar.putNextEntry(new ZipEntry(name));
                    try (InputStream classFile = member.getClassLoader().getResourceAsStream(name)) {
                        classFile.transferTo(jar);
                    }
                }
            }
        }
        return bytes.toByteArray();
    }
}
