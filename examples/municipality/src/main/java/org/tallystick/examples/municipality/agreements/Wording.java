package org.tallystick.examples.municipality.agreements;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The text of one version of an agreement. The ledger has only their {@link #commitment}; each party's node keeps a copy.
 *
 * @param salt keeps readers of the ledger from guessing the text; new in each version
 * @param secret the key of {@link #subject}; the same in all versions
 * @param description paragraphs, with a line feed between them; may be empty
 * @param rates a name for each rate of the terms, in their order
 * @param milestones a name for each milestone of the terms, in their order
 * @param routing the client's routing number of two letters and six digits; may be empty
 * @param exemption why no VAT is charged; may be empty, unless the work is exempt
 */
public record Wording(
        Hash salt,
        Hash secret,
        String title,
        String description,
        List<RateName> rates,
        List<String> milestones,
        Codes client,
        Codes supplier,
        String routing,
        String exemption) {
    /** The dossier kind. */
    public static final Kind<Wording> KIND = Kind.of(Wording.class).shared();

    private static final String HMAC = "HmacSHA256";

    /** The unit a rate applies to. */
    public enum Unit {
        /** An hour. */
        HOUR("HUR"),
        /** A day. */
        DAY("DAY"),
        /** A piece. */
        PIECE("C62"),
        /** A kilometre. */
        KILOMETRE("KMT");

        private final String code;

        Unit(String code) {
            this.code = code;
        }

        /** Returns the UN/ECE Recommendation 20 code, used on invoices. */
        public String code() {
            return code;
        }
    }

    /** A rate's label and unit, such as "Policy adviser" per hour. */
    public record RateName(String name, Unit unit) {}

    /** The general ledger account and cost centre to which one side books the work. Either may be empty. */
    public record Codes(String account, String costCentre) {
        /** Both empty. */
        public static final Codes NONE = new Codes("", "");
    }

    /** Copies the lists. */
    public Wording {
        rates = List.copyOf(rates);
        milestones = List.copyOf(milestones);
    }

    /** SHA-256 of all fields, each prefixed with its length in UTF-16 units. Must match {@code agreements/commitment.js}. */
    public Hash commitment() {
        List<String> fields = new ArrayList<>(List.of("wording", salt.toHex(), secret.toHex(), title, description));
        fields.add(Integer.toString(rates.size()));
        rates.forEach(rate -> fields.addAll(List.of(rate.name(), rate.unit().name())));
        fields.add(Integer.toString(milestones.size()));
        fields.addAll(milestones);
        fields.addAll(List.of(client.account(), client.costCentre(), supplier.account(), supplier.costCentre()));
        fields.addAll(List.of(routing, exemption));
        return Sha256.hash(Bytes.utf8(joined(fields)));
    }

    /**
     * Returns the on-chain id of a worker in a work statement: a keyed hash that only the parties can compute, and that differs
     * per period.
     *
     * @param period its first month
     * @param worker the worker's normalised name
     */
    public Hash subject(Hash agreement, YearMonth period, String worker) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.toArray(), HMAC));
            String message = joined(List.of("subject", agreement.toHex(), period.toString(), worker));
            return Hash.of(mac.doFinal(message.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }

    /** Omits the text and the secret, which must not be logged. */
    @Override
    public String toString() {
        return "wording " + commitment().shortHex();
    }

    private static String joined(List<String> fields) {
        return fields.stream().map(field -> field.length() + ":" + field + ",").collect(Collectors.joining());
    }
}
