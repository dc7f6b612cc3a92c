package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.examples.municipality.demo.DemoTopology.DemoMember;
import org.tallystick.support.AtomicFiles;

/** The demo's {@code application.brand} settings. All organisations have statements and names; the town also a logo and colour. */
final class DemoBranding {
    private DemoBranding() {}

    /** Writes the files next to the node's directory, where a successor finds them too, and returns the settings. */
    static Map<String, String> install(DemoTopology topology, DemoMember member, Path home) throws IOException {
        Path folder = Files.createDirectories(home.toAbsolutePath().resolveSibling("brand"));
        Map<String, String> settings = new HashMap<>();
        settings.put("application.brand.privacy", copy("privacy.html", folder));
        settings.put("application.brand.accessibility", copy("accessibility.html", folder));
        settings.put(
                "application.brand.names",
                topology.members().stream()
                        .map(other -> other.id() + "=" + other.displayName())
                        .collect(Collectors.joining("; ")));
        if (member.id().equals(DemoTown.TOWN)) {
            settings.put("application.brand.logo", copy("logo.svg", folder));
            settings.put("application.brand.colour", "#154273");
        }
        return settings;
    }

    private static synchronized String copy(String name, Path folder) throws IOException {
        try (InputStream resource = DemoBranding.class.getResourceAsStream("brand/" + name)) {
            AtomicFiles.replaceText(folder.resolve(name), new String(resource.readAllBytes(), StandardCharsets.UTF_8));
        }
        return folder.resolve(name).toString();
    }
}
