package org.tallystick.signers;

import static org.tallystick.signers.VaultClient.member;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;

/**
 * Renews the token in a file after a third of its TTL, and warns before the end of its lifetime. All times are by Vault's clock.
 * Only {@link #warning} is thread-safe.
 *
 * <p>A token's own data does not show the maximum TTL of its role, its auth method or the server. So the token is renewed for
 * longer than the warning period, which Vault cuts short at the maximum, and at once again for its usual TTL.
 */
final class VaultToken {
    private static final Duration WARNING_PERIOD = Duration.ofDays(7);
    private static final Duration PROBE_INTERVAL = Duration.ofHours(1);
    private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int CHECKS_IN_TIME_LEFT = 4;

    /** Only this warning tells a maximum from a period, which also shortens a renewal. */
    private static final String CAPPED = "TTL value is capped";

    private final VaultClient client;
    private final Path file;
    private volatile Optional<String> warning = Optional.empty();

    // Of the token that was last in the file.
    private String accessor = "";
    private Instant probeDue = Instant.MIN;
    private Optional<Instant> end = Optional.empty();
    private Duration timeLeft = Duration.ZERO;

    VaultToken(VaultClient client, Path file) {
        this.client = client;
        this.file = file;
    }

    Optional<String> warning() {
        return warning;
    }

    /** Renews the token if that is due, updates the warning, and returns the delay until the next call. */
    Duration maintain() {
        timeLeft = Device.CHECK_INTERVAL.multipliedBy(CHECKS_IN_TIME_LEFT);
        try {
            JsonNode token = member(client.get("auth/token/lookup-self"), "data");
            warning = seconds(token, "creation_ttl").isZero()
                    ? Optional.empty() // it never expires
                    : renewAndFindEnd(token).map(this::describeEnd);
        } catch (DeviceException | MalformedException | DateTimeParseException e) { // the key may still sign
            warning = Optional.of("the token in " + file + " cannot be looked up or renewed, so it may expire without"
                    + " warning; write one that also has the policy default to that file");
        }
        long millis = timeLeft.toMillis() / CHECKS_IN_TIME_LEFT;
        return Duration.ofMillis(
                Math.max(MIN_CHECK_INTERVAL.toMillis(), Math.min(millis, Device.CHECK_INTERVAL.toMillis())));
    }

    private String describeEnd(Instant time) {
        return "the token in " + file + " expires at " + time.truncatedTo(ChronoUnit.SECONDS)
                + " and cannot be renewed beyond that; write a new one to that file, preferably a periodic one";
    }

    /** Returns the end of the token's lifetime if that is within the warning period. */
    private Optional<Instant> renewAndFindEnd(JsonNode token) throws MalformedException {
        timeLeft = seconds(token, "ttl");
        Instant expiry =
                OffsetDateTime.parse(member(token, "expire_time").text()).toInstant();
        Instant now = expiry.minus(timeLeft);
        String current = member(token, "accessor").text();
        if (!current.equals(accessor)) {
            accessor = current;
            probeDue = Instant.MIN;
            end = Optional.empty();
        }
        Duration usualTtl = seconds(token, "creation_ttl");
        if (!member(token, "renewable").booleanValue()) {
            end = Optional.of(expiry);
        } else if (now.isAfter(probeDue) && timeLeft.compareTo(WARNING_PERIOD) <= 0) {
            end = renew(now, WARNING_PERIOD.plus(PROBE_INTERVAL));
            renewAsUsual(now, usualTtl);
            probeDue = now.plus(PROBE_INTERVAL);
        } else if (3 * timeLeft.toSeconds() <= 2 * usualTtl.toSeconds()) {
            renewAsUsual(now, usualTtl);
        }
        return (end.isPresent() ? end : explicitEnd(token)).filter(time -> time.isBefore(now.plus(WARNING_PERIOD)));
    }

    /** A known end is kept, since each response rounds it differently. */
    private void renewAsUsual(Instant now, Duration ttl) throws MalformedException {
        Optional<Instant> capped = renew(now, ttl);
        end = end.or(() -> capped);
    }

    /** Returns the end of the token's lifetime if that has shortened the renewal. */
    private Optional<Instant> renew(Instant now, Duration ttl) throws MalformedException {
        JsonNode response = client.post("auth/token/renew-self", Map.of("increment", ttl.toSeconds()));
        timeLeft = seconds(member(response, "auth"), "lease_duration");
        JsonNode warnings = response.members().get("warnings");
        if (warnings != null && !warnings.isNull()) {
            for (JsonNode text : warnings.list(Integer.MAX_VALUE)) {
                if (text.text().contains(CAPPED)) {
                    return Optional.of(now.plus(timeLeft));
                }
            }
        }
        return Optional.empty();
    }

    /** A periodic token is renewed for its period only, so no renewal shows its end in time. */
    private static Optional<Instant> explicitEnd(JsonNode token) throws MalformedException {
        Duration maximum = seconds(token, "explicit_max_ttl");
        Instant created = Instant.EPOCH.plus(seconds(token, "creation_time"));
        return maximum.isZero() ? Optional.empty() : Optional.of(created.plus(maximum));
    }

    private static Duration seconds(JsonNode object, String name) throws MalformedException {
        return Duration.ofSeconds(member(object, name).number(0, Long.MAX_VALUE / 1_000_000));
    }
}
