package org.tallystick.signers;

import static org.tallystick.signers.VaultClient.member;

import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/** One version of a key in Vault's transit engine. */
final class VaultDevice implements Device {
    private final VaultAddress address;
    private final VaultClient client;
    private final VaultToken token;

    /** Does no I/O. */
    VaultDevice(VaultAddress address, Duration timeout) {
        this.address = address;
        this.client = new VaultClient(address, timeout);
        this.token = new VaultToken(client, address.tokenFile());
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
        return token.maintain();
    }

    @Override
    public Optional<String> warning() {
        return token.warning();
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
