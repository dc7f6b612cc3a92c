package org.tallystick.codec;

import java.util.List;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.text.PosixTimeZone;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/** The canonical encoding of validators, parameters and governors, and their hash in headers. */
@Experimental
public final class ConfigCodec {
    private static final int VERSION = 1;

    /** The format version of parameters that end with a time zone other than UTC. */
    private static final int ZONED = 2;

    /** The format version of parameters that end with any time zone, and a lifetime of idempotency keys other than the default. */
    private static final int WITH_KEY_LIFETIME = 3;

    /** The format version of a validator set that ends with voting powers, not all of them 1. */
    private static final int WEIGHTED = 2;

    private static final int MAX_NAME = 64;
    private static final Bytes HASH_TAG = Bytes.utf8("tallystick/conf ");

    private ConfigCodec() {}

    /** Returns the configuration hash used in headers: SHA-256 of the ASCII text {@code "tallystick/conf "} and the encoded configuration. */
    public static Hash hash(LedgerConfig config) {
        CanonicalWriter out = new CanonicalWriter(1024).raw(HASH_TAG);
        write(config, out);
        return Sha256.hash(out.toArray());
    }

    /** Encodes a configuration: validator set, parameters, governors. */
    public static Bytes encode(LedgerConfig config) {
        return new CanonicalWriter(1024).part(out -> write(config, out)).toBytes();
    }

    /** Decodes a configuration, rejecting trailing bytes. */
    public static LedgerConfig decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "configuration", ConfigCodec::read);
    }

    /** Writes a configuration as part of an enclosing encoding. */
    public static void write(LedgerConfig config, CanonicalWriter out) {
        write(config.validators(), out);
        write(config.parameters(), out);
        out.u8(config.governance().isPresent() ? 1 : 0);
        config.governance().ifPresent(governance -> GovernanceCodec.write(governance, out));
    }

    /** Reads a configuration from an enclosing encoding. */
    public static LedgerConfig read(CanonicalReader in) throws MalformedException {
        ValidatorSet validators = readValidators(in);
        Parameters parameters = readParameters(in);
        int governed = in.u8("presence of governors");
        if (governed > 1) {
            throw new MalformedException("the presence of governors is 0 or 1, not " + governed);
        }
        return new LedgerConfig(
                validators, parameters, governed == 1 ? Optional.of(GovernanceCodec.read(in)) : Optional.empty());
    }

    public static void write(ValidatorSet validators, CanonicalWriter out) {
        boolean isWeighted = validators.hasPowers();
        out.u8(isWeighted ? WEIGHTED : VERSION).u64(validators.epoch()).u16(validators.size());
        for (Validator validator : validators.validators()) {
            write(validator, out);
        }
        if (isWeighted) {
            validators.powers().forEach(out::u64);
        }
    }

    /** Writes a validator as part of an enclosing encoding. */
    public static void write(Validator validator, CanonicalWriter out) {
        out.text(validator.name())
                .publicKey(validator.key())
                .publicKey(validator.node().key());
    }

    /** Reads a validator from an enclosing encoding. */
    public static Validator readValidator(CanonicalReader in) throws MalformedException {
        return in.part(
                "validator",
                reader -> new Validator(
                        reader.text("validator's name", MAX_NAME),
                        reader.publicKey("validator's key"),
                        new NodeId(reader.publicKey("validator's node"))));
    }

    /** Writes parameters as part of an enclosing encoding. */
    public static void write(Parameters parameters, CanonicalWriter out) {
        int version = versionOf(parameters);
        out.u8(version)
                .u32(parameters.protocol())
                .u32(parameters.maxBlockBytes())
                .u32(parameters.maxBlockTransactions())
                .u32(parameters.maxTransactionBytes())
                .u64(parameters.maxTransactionLifetimeMs())
                .u64(parameters.maxResourceLimit())
                .u32(parameters.maxLanes())
                .u32(parameters.viewTimeoutMs())
                .u32(parameters.maxViewTimeoutMs())
                .u32(parameters.heartbeatMs())
                .bytes16(parameters.engineSettings());
        if (version >= ZONED) {
            out.text(parameters.timeZone());
        }
        if (version == WITH_KEY_LIFETIME) {
            out.u64(parameters.idempotencyKeyLifetimeMs());
        }
    }

    /** Returns the lowest version that can represent the parameters, which is the only valid one. */
    private static int versionOf(Parameters parameters) {
        if (parameters.idempotencyKeyLifetimeMs() != Parameters.DEFAULT.idempotencyKeyLifetimeMs()) {
            return WITH_KEY_LIFETIME;
        }
        return parameters.timeZone().equals(PosixTimeZone.UTC) ? VERSION : ZONED;
    }

    public static ValidatorSet readValidators(CanonicalReader in) throws MalformedException {
        int version = in.u8("version of the validator set");
        if (version != WEIGHTED) {
            requireVersion(version, "validator set");
        }
        long epoch = in.u64("epoch");
        int count = in.u16("number of validators");
        if (count > ValidatorSet.MAX_SIZE) {
            throw new MalformedException(count + " validators; at most " + ValidatorSet.MAX_SIZE);
        }
        return in.part("validator set", reader -> {
            List<Validator> validators = reader.list(count, ConfigCodec::readValidator);
            return version == WEIGHTED ? readPowers(reader, epoch, validators) : new ValidatorSet(epoch, validators);
        });
    }

    private static ValidatorSet readPowers(CanonicalReader in, long epoch, List<Validator> validators)
            throws MalformedException {
        ValidatorSet set =
                new ValidatorSet(epoch, validators, in.list(validators.size(), reader -> reader.u64("voting power")));
        if (!set.hasPowers()) { // non-canonical encoding
            throw new MalformedException("a validator set in which every power is 1 has the version " + VERSION);
        }
        return set;
    }

    /** Reads parameters from an enclosing encoding. */
    public static Parameters readParameters(CanonicalReader in) throws MalformedException {
        int version = in.u8("version of the parameters");
        if (version != ZONED && version != WITH_KEY_LIFETIME) {
            requireVersion(version, "parameters");
        }
        Parameters parameters = in.part(
                "parameters",
                reader -> new Parameters(
                        reader.u32("protocol", Integer.MAX_VALUE),
                        reader.u32("max_block_bytes", Integer.MAX_VALUE),
                        reader.u32("max_block_transactions", Integer.MAX_VALUE),
                        reader.u32("max_transaction_bytes", Integer.MAX_VALUE),
                        reader.u64("max_transaction_lifetime_ms"),
                        reader.u64("max_resource_limit"),
                        reader.u32("max_lanes", Integer.MAX_VALUE),
                        reader.u32("view_timeout_ms", Integer.MAX_VALUE),
                        reader.u32("max_view_timeout_ms", Integer.MAX_VALUE),
                        reader.u32("heartbeat_ms", Integer.MAX_VALUE),
                        reader.bytes16("engine_settings", Parameters.MAX_ENGINE_SETTINGS),
                        version >= ZONED ? reader.text("time_zone", PosixTimeZone.MAX_LENGTH) : PosixTimeZone.UTC,
                        version == WITH_KEY_LIFETIME
                                ? reader.u64("idempotency_key_lifetime_ms")
                                : Parameters.DEFAULT.idempotencyKeyLifetimeMs()));
        if (version != versionOf(parameters)) {
            throw new MalformedException("parameters with the time zone " + parameters.timeZone()
                    + " and this lifetime of idempotency keys have the version " + versionOf(parameters));
        }
        return parameters;
    }

    private static void requireVersion(int version, String what) throws MalformedException {
        if (version != VERSION) {
            throw new MalformedException(what + " version " + version + " is not known; this is version " + VERSION);
        }
    }
}
