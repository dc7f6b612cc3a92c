package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.node.internal.tenant.PodSet;

/** Reads a host's position in a pod set from the {@code host.pod*} settings. */
record PodSettings(NodeSettings settings) {
    private static final Pattern NUMBERED_NAME = Pattern.compile("(?:.*-)?([0-9]{1,3})");

    /** Reads the current pod set; empty for a standalone host. */
    Optional<PodSet> read() {
        if (settings.text(Setting.HOST_POD).isEmpty()) {
            return Optional.empty();
        }
        Matcher name = NUMBERED_NAME.matcher(settings.text(Setting.HOST_POD));
        String pattern = settings.text(Setting.HOST_POD_ADDRESS);
        if (!name.matches()) {
            throw settings.wrong(Setting.HOST_POD, "expected a name that ends with a number, such as tallystick-0");
        } else if (!pattern.contains(PodSet.NUMBER)) {
            throw settings.wrong(Setting.HOST_POD_ADDRESS, "expected HOST:PORT with {} for the number of a pod");
        } else if (settings.text(Setting.HOST_LISTEN).isEmpty()) {
            throw settings.wrong(Setting.HOST_LISTEN, "a pod needs it to receive tenants");
        }
        PodSet pods = settings.read(
                Setting.HOST_PODS_FILE, unused -> new PodSet(Integer.parseInt(name.group(1)), size(), pattern));
        settings.read(Setting.HOST_POD_ADDRESS, unused -> NetworkSettings.address(pods.addressOf(pods.own())));
        return Optional.of(pods);
    }

    private int size() {
        try {
            return Integer.parseInt(
                    Files.readString(settings.path(Setting.HOST_PODS_FILE)).strip());
        } catch (IOException | NumberFormatException e) {
            throw settings.wrong(
                    Setting.HOST_PODS_FILE, settings.path(Setting.HOST_PODS_FILE) + " must hold the number of pods");
        }
    }
}
