package org.tallystick.certificates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The certificate format for wallets: an SD-JWT VC whose claims are the fields of a kind.
 *
 * @param header what its claims say of key, kind, index, times and holder
 * @param addresses its URLs
 * @param sdJwt as it was received
 */
record WalletCode(CertificateHeader header, Addresses addresses, SdJwt sdJwt) implements CertificateCode {
    private static final String TYPE = "dc+sd-jwt";
    private static final Set<String> OWN_CLAIMS = Set.of("iss", "vct", "iat", "exp", "status", "cnf");
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,4}");
    private static final String KINDS = "/kinds/";
    private static final String STATUS = "/status/";

    /** The URLs in a certificate, all under its key's base address. */
    record Addresses(String issuer, String type, String statusList) {
        static Addresses of(String address, CertificateHeader header) {
            return new Addresses(address, typeUrl(address, header.kind()), statusUrl(address, header.key()));
        }
    }

    static String typeUrl(String address, int kind) {
        return address + KINDS + kind;
    }

    static String statusUrl(String address, int key) {
        return address + STATUS + key;
    }

    /** Returns the JWT header member that identifies the signing key. Some wallets reject a header with both members. */
    static Map<String, Object> keyHeader(IssuerKey key) {
        List<String> chain = key.terms().chain().stream()
                .map(certificate ->
                        Base64.getEncoder().encodeToString(certificate.der().toArray()))
                .toList();
        return chain.isEmpty() ? Map.of("kid", Integer.toString(key.number())) : Map.of("x5c", chain);
    }

    static String disclosure(Bytes salt, Field field, String value) {
        return Jws.encode(List.of(Jws.base64(salt), field.name(), FieldValues.toJson(field.type(), value)));
    }

    static String sign(P256Key secret, IssuerKey key, CertificateHeader header, List<String> disclosures) {
        Addresses addresses = Addresses.of(key.terms().address(), header);
        Map<String, Object> status = JsonText.object("idx", header.index(), "uri", addresses.statusList());
        Map<String, Object> payload = JsonText.object(
                "iss", addresses.issuer(),
                "vct", addresses.type(),
                "iat", header.issuedAt().getEpochSecond(),
                "exp", header.validUntil().getEpochSecond(),
                "status", Map.of("status_list", status),
                "_sd", disclosures.stream().map(SdJwt::digest).sorted().toList(),
                "_sd_alg", "sha-256");
        header.holder().ifPresent(holder -> payload.put("cnf", Map.of("jwk", Es256.toJwk(holder))));
        return SdJwt.join(Jws.sign(secret, TYPE, keyHeader(key), payload), disclosures);
    }

    /** The header comes from the signed payload alone, because a holder could withhold a disclosure. */
    static WalletCode read(String text) throws MalformedException {
        SdJwt sdJwt = SdJwt.read(text);
        Jws jws = sdJwt.jws();
        Jws.require(jws.header(), "typ", TYPE);
        JsonNode status = Jws.member(Jws.member(jws.payload(), "status"), "status_list");
        Addresses addresses = new Addresses(
                Jws.member(jws.payload(), "iss").text(),
                Jws.member(jws.payload(), "vct").text(),
                Jws.member(status, "uri").text());
        int key = numberAfter(STATUS, addresses.statusList());
        int kind = numberAfter(KINDS, addresses.type());
        int index = (int) Jws.member(status, "idx").number(0, CertificateRecords.LIST_SIZE - 1);
        CertificateHeader header =
                new CertificateHeader(key, kind, index, jws.time("iat"), jws.time("exp"), sdJwt.holder());
        return new WalletCode(header, addresses, sdJwt);
    }

    private static int numberAfter(String folder, String url) throws MalformedException {
        int at = url.lastIndexOf(folder);
        String digits = at < 0 ? "" : url.substring(at + folder.length());
        if (!NUMBER.matcher(digits).matches()) {
            throw new MalformedException("an address does not end in " + folder + " and a number");
        }
        return Integer.parseInt(digits);
    }

    @Override
    public boolean isSignedBy(Bytes publicKey, Hash chainId) {
        return sdJwt.jws().isSignedBy(publicKey) && claims().isPresent();
    }

    /** Wallets do not support vouchers, and every verifier must reach the same verdict as they do. */
    @Override
    public Optional<Hash> fingerprint(Hash chainId) {
        return Optional.empty();
    }

    @Override
    public Optional<Map<String, String>> values(Definition definition, KeyTerms terms) {
        Map<String, Object> claims = claims().orElseThrow();
        Map<String, String> values = new LinkedHashMap<>();
        for (Field field : definition.fields()) {
            Optional.ofNullable(claims.get(field.name()))
                    .flatMap(claim -> FieldValues.fromJson(field.type(), claim))
                    .ifPresent(value -> values.put(field.name(), value));
        }
        boolean hasOthers =
                claims.keySet().stream().anyMatch(name -> !OWN_CLAIMS.contains(name) && !values.containsKey(name));
        return hasOthers || !addresses.equals(Addresses.of(terms.address(), header))
                ? Optional.empty()
                : Optional.of(values);
    }

    private Optional<Map<String, Object>> claims() {
        try {
            return Optional.of(sdJwt.claims());
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean hasValidResponse(Challenge challenge, Instant now) {
        return sdJwt.hasValidKeyBinding(challenge, now);
    }

    @Override
    public String disclosing(Definition definition, Set<String> names) throws MalformedException {
        List<String> chosen = new ArrayList<>();
        for (String disclosure : sdJwt.disclosures()) {
            List<JsonNode> parts = Jws.decode(disclosure).list(3);
            if (parts.size() == 3 && names.contains(parts.get(1).text())) {
                chosen.add(disclosure);
            }
        }
        return SdJwt.join(sdJwt.token(), chosen);
    }

    @Override
    public String respond(P256Key key, Challenge challenge, Instant now) {
        return sdJwt.withKeyBinding(key, challenge, now);
    }
}
