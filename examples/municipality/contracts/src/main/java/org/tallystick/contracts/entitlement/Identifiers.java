package org.tallystick.contracts.entitlement;

/** Validates the names of towns, schemes and products. Each check throws {@link IllegalArgumentException}. */
final class Identifiers {
    private Identifiers() {}

    static void requireName(String name) {
        boolean isName = !name.isEmpty();
        for (int i = 0; i < name.length(); i++) {
            isName &= isOfName(name.charAt(i));
        }
        if (!isName) {
            throw new IllegalArgumentException("a name has one or more ASCII letters, digits, '-' and '_'");
        }
    }

    /** Requires a path of names separated by single slashes. */
    static void requirePath(String path) {
        int start = 0;
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', start)) {
            requireName(path.substring(start, slash));
            start = slash + 1;
        }
        requireName(path.substring(start));
    }

    private static boolean isOfName(char character) {
        boolean isLetter = (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z');
        return isLetter || (character >= '0' && character <= '9') || character == '-' || character == '_';
    }
}
