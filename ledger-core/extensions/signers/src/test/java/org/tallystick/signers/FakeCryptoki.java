package org.tallystick.signers;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;

/** A library that, like real ones, sees tokens only when it is initialised, and then numbers its sessions from 1 again. */
final class FakeCryptoki implements Cryptoki {
    static final String PIN = "right-pin";

    final PrivateKey key = PrivateKey.generate(new SecureRandom());
    final Set<Long> sessions = new HashSet<>();
    final List<String> triedPins = new ArrayList<>();
    List<Token> plugged = List.of(token("t", false));
    byte[] point = Bytes.fromHex("0420" + key.publicKey().encoded().toHex()).toArray();
    boolean isInitialized;
    boolean isUnloaded;
    private List<Token> seen = plugged;
    private long lastSession;

    static Token token(String label, boolean isNearlyLocked) {
        return new Token(7, Map.of("token", label, "serial", "1"), isNearlyLocked);
    }

    @Override
    public boolean initialize() {
        if (isInitialized) {
            return false;
        }
        isInitialized = true;
        seen = plugged;
        return true;
    }

    @Override
    public void finish() {
        isInitialized = false;
        sessions.clear();
        lastSession = 0;
    }

    @Override
    public List<Token> tokens() {
        return seen;
    }

    @Override
    public long openSession(long slot) {
        sessions.add(++lastSession);
        return lastSession;
    }

    @Override
    public void closeSession(long session) {
        sessions.remove(session);
    }

    @Override
    public void login(long session, byte[] pin) {
        String tried = new String(pin, StandardCharsets.UTF_8);
        triedPins.add(tried);
        if (!tried.equals(PIN)) {
            throw new Pkcs11Exception("C_Login", Pkcs11Exception.PIN_INCORRECT);
        }
    }

    @Override
    public List<Long> findKeys(long session, long objectClass, Optional<Bytes> label, Optional<Bytes> id) {
        return label.equals(Optional.of(Bytes.utf8("my key"))) ? List.of(objectClass) : List.of();
    }

    @Override
    public byte[] point(long session, long handle) {
        return point;
    }

    @Override
    public byte[] sign(long session, long handle, byte[] message) {
        if (!sessions.contains(session)) {
            throw new Pkcs11Exception("C_SignInit", 0xB3);
        }
        return key.sign(message).toArray();
    }

    @Override
    public void unload() {
        isUnloaded = true;
    }
}
