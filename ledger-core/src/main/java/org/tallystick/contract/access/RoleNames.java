package org.tallystick.contract.access;

import java.util.ArrayList;
import java.util.List;

/** Validates role names and scopes. Each check throws {@link IllegalArgumentException}. */
final class RoleNames {
    private RoleNames() {}

    static void requireRoleName(String role) {
        if (role.isEmpty()) {
            throw new IllegalArgumentException("a role name must not be empty");
        }
    }

    /** Returns a scope and all enclosing scopes, from the narrowest to the empty scope. */
    static List<String> scopesCovering(String scope) {
        List<String> scopes = new ArrayList<>(List.of(scope));
        String covering = scope;
        while (!covering.isEmpty()) {
            covering = covering.substring(0, Math.max(covering.lastIndexOf('/'), 0));
            scopes.add(covering);
        }
        return scopes;
    }

    static void requireScope(String scope) {
        if (scope.startsWith("/") || scope.endsWith("/") || scope.contains("//")) {
            throw new IllegalArgumentException(
                    "a scope must be names separated by a single '/', not \"" + scope + "\"");
        }
    }
}
