package org.tallystick.crypto;

/** Access guard for secrets. All code that reads raw private key bytes must reference this class, which makes it easy to audit. */
public final class SecretAccess {
    private static final Token TOKEN = new Token();

    private SecretAccess() {}

    /** Returns the token required by methods that expose a secret. The caller is responsible for protecting the secret. */
    public static Token granted() {
        return TOKEN;
    }

    /** Proof that the caller explicitly requested {@link SecretAccess}. */
    public static final class Token {
        private Token() {}
    }
}
