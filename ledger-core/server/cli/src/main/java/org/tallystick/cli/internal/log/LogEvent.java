package org.tallystick.cli.internal.log;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.event.Level;

/**
 * One entry of the log.
 *
 * @param labels those of the {@link org.tallystick.support.LogScope}, and the MDC
 */
record LogEvent(
        Instant time,
        Level level,
        String logger,
        String thread,
        String message,
        Map<String, String> labels,
        Optional<Throwable> thrown) {}
