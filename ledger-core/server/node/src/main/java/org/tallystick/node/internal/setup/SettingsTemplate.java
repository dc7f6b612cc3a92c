package org.tallystick.node.internal.setup;

import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/**
 * Generates the settings file that {@code init} writes: every setting with its description, mostly commented out. The
 * application and key locations are copied from the environment, because the member card depends on them.
 */
public final class SettingsTemplate {
    private SettingsTemplate() {}

    /** Returns the file with the given listen address. */
    public static String of(NodeSettings settings, String listen) {
        return of(settings, Map.of(Setting.LISTEN, listen));
    }

    /** Returns the file with the given values, of any settings but the directory. */
    static String of(NodeSettings settings, Map<Setting, String> values) {
        Set<Setting> kept = Set.of(Setting.APPLICATION, Setting.VALIDATOR_KEY, Setting.RECOVERY_KEY, Setting.ACCOUNT);
        StringJoiner text = new StringJoiner("\n");
        for (Setting setting : settings.extensions().settings()) {
            if (setting.equals(Setting.LISTEN)) {
                text.add(entry(setting.meaning(), setting.key(), "", values.getOrDefault(setting, setting.preset())));
            } else if (!setting.equals(Setting.DIRECTORY)
                    && !setting.equals(Setting.PEERS)) { // the file is in the directory
                String value = kept.contains(setting) ? settings.text(setting) : setting.preset();
                text.add(
                        entry(setting.meaning(), setting.key(), setting.preset(), values.getOrDefault(setting, value)));
            }
        }
        for (NodeApplication.Option option : settings.applicationOptions()) {
            boolean isOfSigner = settings.application().orElseThrow().signers().stream()
                    .anyMatch(signer -> option.key().equals(signer + "-key"));
            String value =
                    isOfSigner ? settings.applicationValues().orElseThrow().text(option.key()) : option.preset();
            text.add(entry(option.meaning(), Setting.APPLICATION.key() + "." + option.key(), option.preset(), value));
        }
        // Goes last, next to the line that join appends, which would silently override a value set earlier in the file.
        text.add(entry(Setting.PEERS.meaning(), Setting.PEERS.key(), "", values.getOrDefault(Setting.PEERS, "")));
        return text.toString();
    }

    private static String entry(String description, String key, String defaultValue, String value) {
        return "# " + description + ".\n" + (value.equals(defaultValue) ? "#" : "") + key + "="
                + value.replace("\\", "\\\\") + "\n";
    }
}
