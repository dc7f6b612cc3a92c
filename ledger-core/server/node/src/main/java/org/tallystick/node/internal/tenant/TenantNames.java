package org.tallystick.node.internal.tenant;

import java.util.regex.Pattern;
import org.tallystick.model.SafeText;

/**
 * Validates tenant names. A name is used verbatim as a directory name, URL segment and DNS label, and in SQL with {@code -}
 * replaced by {@code _}. Upper case is rejected, since most of these are case-insensitive. So are the names that Windows
 * reserves for devices, on every platform, since a tenant can move between hosts.
 */
public final class TenantNames {
    private static final int MAX_LENGTH = 40;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
    private static final Pattern DEVICE = Pattern.compile("con|prn|aux|nul|(com|lpt)[0-9]");

    private TenantNames() {}

    /** Returns the name if valid; otherwise throws an {@link IllegalArgumentException} that states the naming rule. */
    public static String require(String name) {
        if (DEVICE.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a tenant's name cannot be " + name + ", which Windows reserves for a device; choose another");
        } else if (!isValid(name)) {
            throw new IllegalArgumentException("a tenant's name has at most " + MAX_LENGTH
                    + " of a-z, 0-9 and single dashes between them, and begins with a letter; not "
                    + SafeText.quote(name));
        }
        return name;
    }

    /** Whether the string is a valid tenant name. */
    public static boolean isValid(String name) {
        return name.length() <= MAX_LENGTH
                && NAME.matcher(name).matches()
                && !DEVICE.matcher(name).matches();
    }
}
