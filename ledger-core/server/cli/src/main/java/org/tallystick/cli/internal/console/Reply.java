package org.tallystick.cli.internal.console;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.api.BuildInfo;

/** A command's result, as text and as JSON. */
public record Reply(Exit exit, String text, Map<String, Object> json) {
    public static Reply of(Exit exit, String text) {
        return new Reply(exit, text, Map.of());
    }

    public static Reply ok(String text) {
        return of(Exit.OK, text);
    }

    /** Returns the versions of Tallystick, its protocol and Java. */
    public static Reply version() {
        BuildInfo build = BuildInfo.current();
        return ok(build.describe())
                .with("version", build.version())
                .with("protocol", build.protocol())
                .with("java", build.javaVersion());
    }

    /** Returns a copy with an additional JSON member; unchanged if the value is null. */
    public Reply with(String name, Object value) {
        if (value == null) {
            return this;
        }
        Map<String, Object> members = new LinkedHashMap<>(json);
        members.put(name, value);
        return new Reply(exit, text, members);
    }
}
