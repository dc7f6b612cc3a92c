package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.node.internal.SettingsFile;
import org.tallystick.node.internal.tenant.TenantFiles;

/** Overlays a tenant's settings on those of its host. Relative paths are resolved against the tenant's directory. */
record TenantSettings(NodeSettings host, String name) {
    /** Settings that tenants do not inherit: they are specific to one ledger, or have a different meaning for the host. */
    private static final List<Setting> NOT_INHERITED = List.of(
            Setting.DEVELOPMENT,
            Setting.GENESIS,
            Setting.TENANTS,
            Setting.CHECKPOINT,
            Setting.DECLARE_LOSS,
            Setting.BRIDGES,
            Setting.GATEWAY_ADDRESSES);

    /** These files stay in the host's directory. */
    private static final List<Setting> HOST_FILES =
            List.of(Setting.KEYS, Setting.PASSPHRASE_FILE, Setting.ANCHOR_ROOTS);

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
        SettingsFile own = SettingsFile.of(values, Map.of());
        Map<Setting, String> given = new EnumMap<>(Setting.class);
        given.putAll(host.given());
        NOT_INHERITED.forEach(given::remove);
        HOST_FILES.forEach(setting -> given.put(setting, host.path(setting).toString()));
        own.own().forEach((setting, value) -> {
            if (setting.isHostLevel()) {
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
        return new NodeSettings(name + "'s setting ", new SettingsFile(given, ofApplication), Optional.of(host));
    }
}
