package org.tallystick.examples.municipality.harness;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.tallystick.crypto.Signer;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.SettingException;

/** The application's options in the test harness, without keys. */
public record HarnessValues(Map<String, String> options) implements NodeApplication.Values {
    @Override
    public String text(String key) {
        return Objects.requireNonNull(options.get(key), key);
    }

    @Override
    public <T> T read(String key, Function<String, T> parser) {
        try {
            return parser.apply(text(key));
        } catch (IllegalArgumentException e) {
            throw wrong(key, e.getMessage());
        }
    }

    @Override
    public Path path(String key) {
        return Path.of(text(key));
    }

    @Override
    public SettingException wrong(String key, String why) {
        return new SettingException(key + ": " + why);
    }

    @Override
    public Signer signer(String name) {
        throw new UnsupportedOperationException("keys need a node");
    }
}
