package org.tallystick.contract.access;

/** The form of roles and scopes. Each check throws {@link IllegalArgumentException}. */
final class RoleNames {
    private RoleNames() {}

    static void requireRoleName(String role) {
        if (role.isEmpty()) {
            throw new IllegalArgumentException("a role has a name");
        }
    }

    static void requireScope(String scope) {
        if (scope.startsWith("/") || scope.endsWith("/") || scope.contains("//")) {
            throw new IllegalArgumentException("a scope is names with one '/' between them, not \"" + scope + "\"");
        }
    }
}
