package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.node.Setting.Trait;
import org.tallystick.node.internal.tenant.TenantFiles;

/** Overlays a tenant's settings on those of its host. Relative paths are resolved against the tenant's directory. */
record TenantSettings(NodeSettings host, String name) {
    Path directory() {
        return new TenantFiles(host.path(Setting.DIRECTORY)).of(name);
    }

    /** Loads the tenant's settings file. */
    NodeSettings load() {
        return with(ownValues());
    }

    Map<String, String> ownValues() {
        if (!Files.isDirectory(directory())) {
            throw new SettingException("there is no directory " + directory() + " of a tenant " + name);
        }
        try {
            return SettingsFile.read(directory());
        } catch (IOException e) {
            throw new SettingException("the settings in " + directory() + " cannot be read: " + e);
        }
    }

    /** Uses the given values instead of the tenant's settings file. */
    NodeSettings with(Map<String, String> values) {
        SettingsFile own = SettingsFile.of(values, Map.of(), host.extensions());
        Map<Setting, String> given = inherited();
        own.own().forEach((setting, value) -> {
            if (setting.is(Trait.HOST_LEVEL)) {
                throw new SettingException("remove " + setting.key() + " from the settings of " + name
                        + ": the host sets it for all its tenants");
            }
            given.put(setting, value);
        });
        given.put(Setting.DIRECTORY, directory().toString());
        Map<String, String> ofApplication = new HashMap<>();
        if (!own.own().containsKey(Setting.APPLICATION)) {
            ofApplication.putAll(host.values().ofApplication());
        }
        own.ofApplication().forEach((key, value) -> {
            ofApplication.remove(LoadedApplication.variableOf(key)); // the host's environment would take precedence
            ofApplication.put(key, value);
        });
        return new NodeSettings(
                name + "'s setting ", new SettingsFile(given, ofApplication), host.extensions(), Optional.of(host));
    }

    private Map<Setting, String> inherited() {
        Map<Setting, String> values = new HashMap<>(host.given());
        for (Setting setting : host.extensions().settings()) {
            if (setting.is(Trait.NOT_INHERITED)) {
                values.remove(setting);
            } else if (setting.is(Trait.HOST_FILE) && !host.text(setting).isEmpty()) {
                values.put(setting, host.path(setting).toString());
            }
        }
        return values;
    }
}
