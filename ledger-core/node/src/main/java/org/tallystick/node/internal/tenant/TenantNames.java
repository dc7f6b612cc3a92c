package org.tallystick.node.internal.tenant;

import java.util.regex.Pattern;
import org.tallystick.model.SafeText;

/**
 * The rule for the names of tenants. A name serves unchanged as a directory, a segment of a URL and a label of the DNS, and with
 * {@code _} for {@code -} in SQL. Upper case is rejected, since most of these would take two such names for one.
 */
public final class TenantNames {
    private static final int MAX_LENGTH = 40;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    private TenantNames() {}

    /** Returns the name, or throws {@link IllegalArgumentException} with the rule. */
    public static String require(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("a tenant's name has at most " + MAX_LENGTH
                    + " of a-z, 0-9 and single dashes between them, and begins with a letter; not "
                    + SafeText.quote(name));
        }
        return name;
    }

    /** Whether a text follows the rule. */
    public static boolean isValid(String name) {
        return name.length() <= MAX_LENGTH && NAME.matcher(name).matches();
    }
}
