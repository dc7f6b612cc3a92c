package org.tallystick.certificates;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;

/** Signs variants of a good SD-JWT VC with its real key, so that a checker meets faults behind a valid signature. */
record CarelessIssuer(IssuedCertificate good, P256Key secret) {
    /** The good certificate without disclosures, signed again with changed members. */
    String resign(Map<String, Object> inHeader, Map<String, Object> inPayload) throws MalformedException {
        Jws jws = SdJwt.read(good.sdJwt()).jws();
        Map<String, Object> header = plain(jws.header());
        Map<String, Object> payload = plain(jws.payload());
        header.putAll(inHeader);
        payload.putAll(inPayload);
        return Jws.sign(secret, "", header, payload) + "~";
    }

    String withList(String uri) throws MalformedException {
        return resign(Map.of(), Map.of("status", Map.of("status_list", Map.of("idx", 0, "uri", uri))));
    }

    String disclosing(List<Object> parts) throws MalformedException {
        String disclosure = Jws.encode(parts);
        return resign(Map.of(), Map.of("_sd", List.of(SdJwt.digest(disclosure)))) + disclosure + "~";
    }

    static Map<String, Object> plain(JsonNode object) throws MalformedException {
        Map<String, Object> members = new LinkedHashMap<>();
        object.members().forEach((name, member) -> members.put(name, JsonText.valueOf(member)));
        return members;
    }
}
