package org.tallystick.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/**
 * A status list in the format that wallets fetch (Token Status List, draft 20).
 *
 * @param bits bits per entry: 1, 2, 4 or 8
 * @param bytes the entries, starting at the least significant bit of the first byte
 */
record TokenStatusList(int bits, Bytes bytes) {
    static final String TYPE = "statuslist+jwt";

    /** The maximum decompressed size, against decompression bombs. */
    static final int MAX_BYTES = 1 << 20;

    /** Builds a key's list. All bits are set for a stolen or expired key, since none of its certificates is valid for wallets. */
    static TokenStatusList of(KeyStatus status) {
        byte[] list = new byte[CertificateRecords.LIST_SIZE / 8];
        if (status.key().stolen().isPresent() || status.statusPages().isEmpty()) {
            Arrays.fill(list, (byte) 0xff);
        } else {
            ByteBuffer pages = ByteBuffer.wrap(list);
            status.statusPages().forEach(page -> pages.put(page.toBuffer()));
        }
        return new TokenStatusList(1, Bytes.wrap(list));
    }

    static TokenStatusList fromJson(JsonNode json) throws MalformedException {
        JsonNode bits = Jws.member(json, "bits");
        if (!Set.of(1, 2, 4, 8).contains(bits.natural())) {
            throw bits.expected("1, 2, 4 or 8");
        }
        return new TokenStatusList(
                bits.natural(), inflate(Jws.fromBase64(Jws.member(json, "lst").text())));
    }

    Map<String, Object> toJson() {
        return JsonText.object("bits", bits, "lst", Jws.base64(deflate()));
    }

    /** Returns 0 for valid and 1 for revoked. */
    int statusAt(int index) throws MalformedException {
        long bit = (long) index * bits;
        if (index < 0 || bit >= bytes.size() * 8L) {
            throw new MalformedException("the status list has no index " + index);
        }
        return ((bytes.get((int) (bit / 8)) & 0xff) >> (bit % 8)) & ((1 << bits) - 1);
    }

    /** Compresses at level 9, the only level that some wallets accept. */
    private Bytes deflate() {
        Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(compressed, deflater)) {
            out.write(bytes.toArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return Bytes.wrap(compressed.toByteArray());
    }

    private static Bytes inflate(Bytes compressed) throws MalformedException {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(compressed.toArray());
            byte[] list = new byte[MAX_BYTES + 1];
            int size = inflater.inflate(list);
            if (size > MAX_BYTES || !inflater.finished() || inflater.getRemaining() > 0) {
                throw new MalformedException(
                        "a status list is one whole zlib stream of at most " + MAX_BYTES + " bytes");
            }
            return Bytes.copyOf(list, 0, size);
        } catch (DataFormatException e) {
            throw new MalformedException("the status list is not a zlib stream", e);
        } finally {
            inflater.end();
        }
    }
}
