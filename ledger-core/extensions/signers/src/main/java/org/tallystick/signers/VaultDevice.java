package org.tallystick.signers;

import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/** One version of a key in Vault's transit engine. The token is renewed after a third of its TTL. */
final class VaultDevice implements Device {
    private static final Logger LOG = LoggerFactory.getLogger(VaultDevice.class);
    private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int CHECKS_IN_TIME_LEFT = 4;

    private final VaultAddress address;
    private final VaultClient client;

    /** Does no I/O. */
    VaultDevice(VaultAddress address, Duration timeout) {
        this.address = address;
        this.client = new VaultClient(address, timeout);
    }

    @Override
    public String name() {
        return "the key " + address.key() + " in Vault at " + address.server();
    }

    @Override
    public PublicKey connect() {
        client.disconnect();
        return readKey();
    }

    private PublicKey readKey() {
        try {
            JsonNode key = member(client.get(address.mount() + "/keys/" + address.key()), "data");
            String type = member(key, "type").text();
            if (!type.equals("ed25519") || member(key, "derived").booleanValue()) {
                throw new DeviceException("it must have the type ed25519 without derivation; its type is " + type);
            }
            JsonNode version = member(key, "keys").members().get(Integer.toString(address.version()));
            if (version == null) {
                throw new DeviceException("it has no version " + address.version() + ", or that is retired");
            }
            return new PublicKey(
                    SignatureScheme.ED25519,
                    decode(member(version, "public_key").text()));
        } catch (MalformedException | IllegalArgumentException e) {
            throw unexpectedResponse();
        }
    }

    @Override
    public Bytes sign(byte[] message) {
        Map<String, Object> request =
                JsonText.object("input", Base64.getEncoder().encodeToString(message), "key_version", address.version());
        try {
            JsonNode response = client.post(address.mount() + "/sign/" + address.key(), request);
            String signature = member(member(response, "data"), "signature").text(); // vault:vVERSION:BASE64
            return decode(signature.substring(signature.lastIndexOf(':') + 1));
        } catch (MalformedException | IllegalArgumentException e) {
            throw unexpectedResponse();
        }
    }

    @Override
    public Duration keepAlive() {
        readKey();
        try {
            return renewToken();
        } catch (DeviceException | MalformedException e) { // a policy may forbid it, e.g. if an agent renews the token
            LOG.debug("the token for {} cannot be renewed", name());
            return CHECK_INTERVAL;
        }
    }

    /** Returns the delay until the next token check. */
    private Duration renewToken() throws MalformedException {
        JsonNode token = member(client.get("auth/token/lookup-self"), "data");
        long secondsLeft = seconds(token, "ttl");
        long lifetime = seconds(token, "creation_ttl");
        if (lifetime == 0) {
            return CHECK_INTERVAL; // it never expires
        }
        if (3 * secondsLeft <= 2 * lifetime && member(token, "renewable").booleanValue()) {
            secondsLeft = seconds(member(client.post("auth/token/renew-self", Map.of()), "auth"), "lease_duration");
        }
        long millis = Duration.ofSeconds(secondsLeft).toMillis() / CHECKS_IN_TIME_LEFT;
        return Duration.ofMillis(Math.max(MIN_CHECK_INTERVAL.toMillis(), Math.min(millis, CHECK_INTERVAL.toMillis())));
    }

    private static long seconds(JsonNode object, String name) throws MalformedException {
        return member(object, name).number(0, Integer.MAX_VALUE);
    }

    private static JsonNode member(JsonNode object, String name) throws MalformedException {
        JsonNode member = object.members().get(name);
        if (member == null) {
            throw object.expected("a member " + name);
        }
        return member;
    }

    private static Bytes decode(String base64) {
        return Bytes.wrap(Base64.getDecoder().decode(base64));
    }

    /** Omits the parser's message, which may quote the response and therefore the token. */
    private static DeviceException unexpectedResponse() {
        return new DeviceException("the response is not from Vault's transit engine; check the address");
    }

    @Override
    public void close() {
        client.disconnect();
    }
}
