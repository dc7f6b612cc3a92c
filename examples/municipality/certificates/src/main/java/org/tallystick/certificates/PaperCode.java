package org.tallystick.certificates;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The compact certificate format for QR codes, specified in {@code docs/certificate-formats.md}.
 *
 * @param header what is always shown
 * @param parts one for each field of the kind, in order
 * @param signature the issuer's
 * @param proof the holder's signature over a challenge
 */
record PaperCode(CertificateHeader header, List<Part> parts, Bytes signature, Optional<Bytes> proof)
        implements CertificateCode {
    static final String PREFIX = "TSC:";
    static final int SALT_BYTES = 16;
    static final long MAX_SECOND = (1L << 40) - 1;

    private static final int VERSION = 1;
    private static final int INDEX_BYTES = 3;
    private static final int TIME_BYTES = 5;
    private static final Bytes FIELD_TAG = Bytes.utf8("tallystick/field");
    private static final Bytes ISSUER_TAG = Bytes.utf8("tallystick/cert1");
    private static final Bytes HOLDER_TAG = Bytes.utf8("tallystick/show1");

    /** A field as represented in the code. */
    sealed interface Part {
        Hash digest(int position);
    }

    record HiddenPart(Hash digest) implements Part {
        @Override
        public Hash digest(int position) {
            return digest;
        }
    }

    record ShownPart(Bytes salt, String value) implements Part {
        @Override
        public Hash digest(int position) {
            return Sha256.hash(new CanonicalWriter(128)
                    .raw(FIELD_TAG)
                    .u8(position)
                    .raw(salt)
                    .raw(Bytes.utf8(value))
                    .toBytes());
        }
    }

    static PaperCode sign(P256Key key, Hash chainId, CertificateHeader header, List<Part> parts) {
        Bytes message = new PaperCode(header, parts, Bytes.EMPTY, Optional.empty()).issuersMessage(chainId);
        return new PaperCode(header, parts, key.sign(message), Optional.empty());
    }

    static PaperCode read(String text) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(Base45.decode(text.substring(PREFIX.length())));
        in.version("certificate", VERSION);
        CertificateHeader header = readHeader(in);
        int count = in.u8("number of fields");
        if (count < 1 || count > CertificateRecords.MAX_FIELDS) {
            throw new MalformedException(
                    "a certificate has 1 to " + CertificateRecords.MAX_FIELDS + " fields, not " + count);
        }
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parts.add(readPart(in));
        }
        Bytes signature = in.raw("issuer's signature", Es256.SIGNATURE_BYTES);
        Optional<Bytes> proof = in.remaining() == 0
                ? Optional.empty()
                : Optional.of(in.raw("holder's signature", Es256.SIGNATURE_BYTES));
        in.end("the certificate");
        return new PaperCode(header, parts, signature, proof);
    }

    private static CertificateHeader readHeader(CanonicalReader in) throws MalformedException {
        int key = in.u16("key");
        int kind = in.u16("kind");
        int index = (int) readNumber(in, "index", INDEX_BYTES);
        Instant issuedAt = Instant.ofEpochSecond(readNumber(in, "time of issue", TIME_BYTES));
        Instant validUntil = Instant.ofEpochSecond(readNumber(in, "end of validity", TIME_BYTES));
        int holders = in.u8("holder");
        if (index >= CertificateRecords.LIST_SIZE || holders > 1) {
            throw new MalformedException("the index, or the mark before the holder's key, is out of bounds");
        }
        Optional<Bytes> holder =
                holders == 0 ? Optional.empty() : Optional.of(in.raw("holder's key", Es256.POINT_BYTES));
        return new CertificateHeader(key, kind, index, issuedAt, validUntil, holder);
    }

    private static Part readPart(CanonicalReader in) throws MalformedException {
        int length = in.u8("length of a value");
        if (length == 0) {
            return new HiddenPart(in.hash("digest"));
        }
        return new ShownPart(in.raw("salt", SALT_BYTES), CanonicalReader.text("value", in.raw("value", length)));
    }

    private static long readNumber(CanonicalReader in, String what, int bytes) throws MalformedException {
        return new BigInteger(1, in.raw(what, bytes).toArray()).longValueExact();
    }

    private static void writeNumber(CanonicalWriter out, long number, int bytes) {
        out.raw(new CanonicalWriter(Long.BYTES).u64(number).toBytes().slice(Long.BYTES - bytes, bytes));
    }

    String text() {
        return PREFIX
                + Base45.encode(new CanonicalWriter(512)
                        .raw(body())
                        .raw(proof.orElse(Bytes.EMPTY))
                        .toBytes());
    }

    private void writeHeader(CanonicalWriter out) {
        out.u8(VERSION).u16(header.key()).u16(header.kind());
        writeNumber(out, header.index(), INDEX_BYTES);
        writeNumber(out, header.issuedAt().getEpochSecond(), TIME_BYTES);
        writeNumber(out, header.validUntil().getEpochSecond(), TIME_BYTES);
        out.u8(header.holder().isPresent() ? 1 : 0).raw(header.holder().orElse(Bytes.EMPTY));
        out.u8(parts.size());
    }

    /** Encodes everything except the holder's signature. */
    private Bytes body() {
        CanonicalWriter out = new CanonicalWriter(512);
        writeHeader(out);
        for (int position = 0; position < parts.size(); position++) {
            if (parts.get(position) instanceof ShownPart shown) {
                Bytes value = Bytes.utf8(shown.value());
                out.u8(value.size()).raw(shown.salt()).raw(value);
            } else {
                out.u8(0).hash(parts.get(position).digest(position));
            }
        }
        return out.raw(signature).toBytes();
    }

    private Bytes issuersMessage(Hash chainId) {
        CanonicalWriter out = new CanonicalWriter(512).raw(ISSUER_TAG).hash(chainId);
        writeHeader(out);
        for (int position = 0; position < parts.size(); position++) {
            out.hash(parts.get(position).digest(position));
        }
        return out.toBytes();
    }

    private Bytes holdersMessage(Challenge challenge) {
        return new CanonicalWriter(512)
                .raw(HOLDER_TAG)
                .text(challenge.audience())
                .text(challenge.nonce())
                .raw(body())
                .toBytes();
    }

    @Override
    public boolean isSignedBy(Bytes publicKey, Hash chainId) {
        return Es256.verify(publicKey, issuersMessage(chainId), signature);
    }

    /** Excludes the signature, which is malleable. */
    @Override
    public Optional<Hash> fingerprint(Hash chainId) {
        return Optional.of(Sha256.hash(issuersMessage(chainId)));
    }

    @Override
    public Optional<Map<String, String>> values(Definition definition, KeyTerms terms) {
        if (parts.size() != definition.fields().size()) {
            return Optional.empty();
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (int position = 0; position < parts.size(); position++) {
            Field field = definition.fields().get(position);
            if (parts.get(position) instanceof ShownPart shown) {
                if (!FieldValues.fits(field.type(), shown.value())) {
                    return Optional.empty();
                }
                values.put(field.name(), shown.value());
            }
        }
        return Optional.of(values);
    }

    @Override
    public boolean hasValidResponse(Challenge challenge, Instant now) {
        return header.holder().isPresent()
                && proof.isPresent()
                && Es256.verify(header.holder().get(), holdersMessage(challenge), proof.get());
    }

    @Override
    public String disclosing(Definition definition, Set<String> names) throws MalformedException {
        if (parts.size() != definition.fields().size()) {
            throw new MalformedException("the certificate does not have the fields of its kind");
        }
        List<Part> chosen = new ArrayList<>();
        for (int position = 0; position < parts.size(); position++) {
            Part part = parts.get(position);
            boolean isShown = names.contains(definition.fields().get(position).name());
            chosen.add(isShown ? part : new HiddenPart(part.digest(position)));
        }
        return new PaperCode(header, chosen, signature, Optional.empty()).text();
    }

    @Override
    public String respond(P256Key key, Challenge challenge, Instant now) {
        return new PaperCode(header, parts, signature, Optional.of(key.sign(holdersMessage(challenge)))).text();
    }
}
