package org.tallystick.application;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.JsonText;

/**
 * An entry of the {@link WorkQueue}: one or more items of one kind that wait for a staff member. It must not contain residents'
 * personal data, since reading it is not journalled.
 *
 * @param kind such as {@code ShopRegistrations}; the web UI shows the text {@code task.KIND} with {@code count} and the values
 * @param link the screen with the action, such as {@code office/shops?only=new}; without a role, it is in the current role
 * @param count the number of items
 * @param since when the oldest item began to wait, if that is known
 * @param values for the text
 */
public record PendingTask(String kind, String link, int count, Optional<Instant> since, Map<String, Object> values) {
    /** Returns a task for one item. */
    public static PendingTask of(String kind, String link, Instant since) {
        return new PendingTask(kind, link, 1, Optional.of(since), Map.of());
    }

    /** Returns one task for the items that began to wait at the given times, or no task if there are none. */
    public static List<PendingTask> ofAll(String kind, String link, Collection<Instant> times) {
        return ofCount(kind, link, times.size(), times.stream().min(Comparator.naturalOrder()));
    }

    /** Returns one task for a number of items, or no task if the number is 0. */
    public static List<PendingTask> ofCount(String kind, String link, int count, Optional<Instant> since) {
        return count == 0 ? List.of() : List.of(new PendingTask(kind, link, count, since, Map.of()));
    }

    /** Returns a copy whose link has one more query parameter. */
    public PendingTask withParameter(String name, Object value) {
        String parameter = name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
        return new PendingTask(kind, link + (link.contains("?") ? "&" : "?") + parameter, count, since, values);
    }

    /** Returns a copy with the given values, as alternating names and values. */
    public PendingTask withValues(Object... namesAndValues) {
        return new PendingTask(kind, link, count, since, JsonText.object(namesAndValues));
    }
}
