package org.tallystick.signers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Bytes;

/** The PKCS #11 2.40 functions that a signer needs. They block, and throw {@link Pkcs11Exception}. Sessions are not thread-safe. */
interface Cryptoki {
    long CKO_PUBLIC_KEY = 2;
    long CKO_PRIVATE_KEY = 3;

    /** Returns true if this call initialised the library, or false if other code in the process already had. */
    boolean initialize();

    /** {@code C_Finalize}: closes all sessions in the process. */
    void finish();

    /** The tokens that are present and initialised. */
    List<Token> tokens();

    long openSession(long slot);

    void closeSession(long session);

    /** Logs the whole process in as the token's user, unless already logged in. */
    void login(long session, byte[] pin);

    /** Returns up to two Edwards-curve key handles, valid only in this session. */
    List<Long> findKeys(long session, long objectClass, Optional<Bytes> label, Optional<Bytes> id);

    /** {@code CKA_EC_POINT} of a public key. */
    byte[] point(long session, long key);

    byte[] sign(long session, long key, byte[] message);

    /** Releases the library. */
    void unload();

    /**
     * A token in a slot.
     *
     * @param attributes keyed by the names in {@link Pkcs11Uri#TOKEN_ATTRIBUTES}
     * @param isNearlyLocked whether one more incorrect PIN would lock the token
     */
    record Token(long slot, Map<String, String> attributes, boolean isNearlyLocked) {}

    /** Thrown when a function returns anything other than {@code CKR_OK}. */
    final class Pkcs11Exception extends RuntimeException {
        static final long PIN_INCORRECT = 0xA0;
        static final long PIN_LOCKED = 0xA4;
        static final long USER_ALREADY_LOGGED_IN = 0x100;
        static final long ALREADY_INITIALIZED = 0x191;

        private static final long serialVersionUID = 1L;
        private static final Map<Long, String> NAMES = Map.ofEntries(
                Map.entry(0x05L, "GENERAL_ERROR"),
                Map.entry(0x06L, "FUNCTION_FAILED"),
                Map.entry(0x21L, "DATA_LEN_RANGE"),
                Map.entry(0x30L, "DEVICE_ERROR"),
                Map.entry(0x32L, "DEVICE_REMOVED"),
                Map.entry(0x68L, "KEY_FUNCTION_NOT_PERMITTED"),
                Map.entry(0x70L, "MECHANISM_INVALID"),
                Map.entry(0x82L, "OBJECT_HANDLE_INVALID"),
                Map.entry(PIN_INCORRECT, "PIN_INCORRECT"),
                Map.entry(0xA1L, "PIN_INVALID"),
                Map.entry(0xA2L, "PIN_LEN_RANGE"),
                Map.entry(0xA3L, "PIN_EXPIRED"),
                Map.entry(PIN_LOCKED, "PIN_LOCKED"),
                Map.entry(0xB3L, "SESSION_HANDLE_INVALID"),
                Map.entry(0xE0L, "TOKEN_NOT_PRESENT"),
                Map.entry(0x101L, "USER_NOT_LOGGED_IN"),
                Map.entry(0x190L, "CRYPTOKI_NOT_INITIALIZED"));

        private final long code;

        Pkcs11Exception(String function, long code) {
            super(function + " returned "
                    + (NAMES.containsKey(code) ? "CKR_" + NAMES.get(code) : "0x" + Long.toHexString(code)));
            this.code = code;
        }

        /** Whether the token rejected a PIN as incorrect, invalid, too long or short, expired or locked. */
        boolean isPinRejected() {
            return code >= PIN_INCORRECT && code <= PIN_LOCKED;
        }
    }
}
