package org.tallystick.signers;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.signers.Cryptoki.Pkcs11Exception;
import org.tallystick.signers.Cryptoki.Token;

/**
 * A key pair on a PKCS #11 token. The slot and handles are looked up on every connection, since they change when a token
 * reconnects. Never logs out explicitly, which would log out all signers; closing the last session logs out.
 */
final class Pkcs11Device implements Device {
    private static final Logger LOG = LoggerFactory.getLogger(Pkcs11Device.class);
    private static final int POINT_BYTES = 32;
    private static final byte DER_OCTET_STRING = 0x04;

    /** A restart forces all other signers of the library to log in again, so restarts are throttled while a token is missing. */
    private static final int ATTEMPTS_PER_RESTART = 4;

    private final Pkcs11Uri uri;
    private final PinGuard pin;
    private final Function<Path, Cryptoki> loader;
    private SharedModule module; // null until the library is loaded
    private Session session; // null while no session is open
    private long privateKey;
    private long failedAttempts;

    private record Session(long handle, long generation) {}

    /** Does no I/O. */
    Pkcs11Device(Pkcs11Uri uri, Path directory) {
        this(uri, directory, Pkcs11Device::loadNative);
    }

    Pkcs11Device(Pkcs11Uri uri, Path directory, Function<Path, Cryptoki> loader) {
        this.uri = uri;
        this.pin = new PinGuard(uri.pinFile(), directory);
        this.loader = loader;
    }

    private static Cryptoki loadNative(Path module) {
        try {
            Class.forName("com.sun.jna.Pointer", false, Pkcs11Device.class.getClassLoader());
            return NativeCryptoki.load(module);
        } catch (ClassNotFoundException e) {
            throw new DeviceException(
                    "PKCS #11 needs the dependency net.java.dev.jna:jna; on the module path also add com.sun.jna", e);
        } catch (LinkageError | Pkcs11Exception e) {
            throw new DeviceException(module + " cannot be loaded as a PKCS #11 library: " + e.getMessage(), e);
        }
    }

    @Override
    public String name() {
        String key = uri.label()
                .map(label -> new String(label.toArray(), StandardCharsets.UTF_8))
                .orElseGet(() -> uri.id().orElseThrow().toHex());
        return "the key " + key + " on the PKCS #11 token"
                + (uri.token().containsKey("token") ? " " + uri.token().get("token") : "");
    }

    @Override
    public PublicKey connect() {
        if (module == null) {
            module = SharedModule.acquire(uri.module(), loader);
        }
        try {
            PublicKey found = openSessionRestartingIfDue();
            failedAttempts = 0;
            return found;
        } catch (Pkcs11Exception | NotFound e) {
            failedAttempts++;
            throw new DeviceException(e.getMessage(), e);
        }
    }

    private PublicKey openSessionRestartingIfDue() {
        try {
            return openSession();
        } catch (Pkcs11Exception | NotFound e) {
            if (failedAttempts % ATTEMPTS_PER_RESTART != 0) {
                throw e;
            }
            module.restart();
            return openSession();
        }
    }

    private PublicKey openSession() {
        return module.use(library -> {
            closeSession(library);
            module.initialize();
            Token token = findToken(library);
            session = new Session(library.openSession(token.slot()), module.generation());
            module.serializeLogin(() -> pin.login(token, secret -> library.login(session.handle(), secret)));
            privateKey = findKey(library, Cryptoki.CKO_PRIVATE_KEY, "private");
            long publicKey = findKey(library, Cryptoki.CKO_PUBLIC_KEY, "public");
            return decodePoint(library.point(session.handle(), publicKey));
        });
    }

    private Token findToken(Cryptoki library) {
        List<Token> all = library.tokens();
        List<Token> fitting = all.stream()
                .filter(token ->
                        token.attributes().entrySet().containsAll(uri.token().entrySet()))
                .toList();
        if (fitting.isEmpty()) {
            throw new NotFound("the token is not present; connect it. Present are "
                    + all.stream().map(token -> token.attributes().get("token")).toList());
        } else if (fitting.size() > 1) { // one token's PIN would count as a failed attempt on the other
            throw new DeviceException("several tokens match the address; add token=LABEL or serial=NUMBER");
        }
        return fitting.get(0);
    }

    private long findKey(Cryptoki library, long objectClass, String kind) {
        List<Long> keys = library.findKeys(session.handle(), objectClass, uri.label(), uri.id());
        if (keys.isEmpty()) {
            throw new NotFound("the token has no such " + kind + " key of the type Ed25519");
        } else if (keys.size() > 1) {
            throw new DeviceException("several " + kind + " keys match the address; add id=ID");
        }
        return keys.get(0);
    }

    /** Tokens return the point either raw or DER-wrapped. */
    private static PublicKey decodePoint(byte[] point) {
        boolean isWrapped = point.length == POINT_BYTES + 2 && point[0] == DER_OCTET_STRING && point[1] == POINT_BYTES;
        if (!isWrapped && point.length != POINT_BYTES) {
            throw new DeviceException("it is on another curve than Ed25519");
        }
        byte[] bare = Arrays.copyOfRange(point, point.length - POINT_BYTES, point.length);
        return new PublicKey(SignatureScheme.ED25519, Bytes.wrap(bare));
    }

    @Override
    public Bytes sign(byte[] message) {
        return inSession(library -> Bytes.wrap(library.sign(session.handle(), privateKey, message)));
    }

    @Override
    public Duration keepAlive() {
        inSession(library -> findKey(library, Cryptoki.CKO_PRIVATE_KEY, "private"));
        return CHECK_INTERVAL;
    }

    private <T> T inSession(Function<Cryptoki, T> work) {
        try {
            return module.use(library -> {
                if (!hasSession()) {
                    openSession(); // another signer restarted the library; that cannot recur during this operation
                }
                return work.apply(library);
            });
        } catch (Pkcs11Exception | NotFound e) {
            throw new DeviceException(e.getMessage(), e);
        }
    }

    private boolean hasSession() {
        return session != null && session.generation() == module.generation();
    }

    private void closeSession(Cryptoki library) {
        try {
            if (hasSession()) {
                library.closeSession(session.handle());
            }
        } catch (Pkcs11Exception e) {
            LOG.debug("the session of {} was lost already", name(), e);
        }
        session = null;
    }

    @Override
    public void close() {
        if (module != null) {
            module.use(library -> {
                closeSession(library);
                return null;
            });
            module.release();
            module = null;
        }
    }

    /** A token or key is missing, possibly only from the library's cache. */
    private static final class NotFound extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotFound(String message) {
            super(message);
        }
    }
}
