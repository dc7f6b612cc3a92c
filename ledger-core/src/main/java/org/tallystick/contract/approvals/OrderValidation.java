package org.tallystick.contract.approvals;

import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.Part;

/** Validates offices, kinds and steps. Each check throws {@link IllegalArgumentException}. */
final class OrderValidation {
    private static final Pattern KIND = Pattern.compile("[A-Za-z0-9._-]{1,48}");

    /** By calling {@code accounts}, an office could assign itself keys and then act without an order. */
    private static final List<String> FORBIDDEN_CONTRACTS = List.of("accounts", "approvals");

    private OrderValidation() {}

    static void requireRole(String role, String scope) {
        if (role.isEmpty()) {
            throw new IllegalArgumentException("a role name must not be empty");
        }
        if (scope.startsWith("/") || scope.endsWith("/") || scope.contains("//")) {
            throw new IllegalArgumentException(
                    "a scope must be names separated by a single '/', not \"" + scope + "\"");
        }
    }

    static void requireKind(String kind) {
        if (!KIND.matcher(kind).matches()) {
            throw new IllegalArgumentException("the kind of an order has 1 to 48 letters, digits and ._-");
        }
    }

    static void requireStepCount(int steps) {
        if (steps < 1 || steps > ApprovalsContract.MAX_STEPS) {
            throw new IllegalArgumentException(
                    "an order has 1 to " + ApprovalsContract.MAX_STEPS + " steps, not " + steps);
        }
    }

    static void requireStep(List<Part> calls) {
        if (calls.isEmpty() || calls.size() > BatchContract.MAX_CALLS) {
            throw new IllegalArgumentException(
                    "a step has 1 to " + BatchContract.MAX_CALLS + " calls, not " + calls.size());
        }
        for (Part call : calls) {
            if (FORBIDDEN_CONTRACTS.contains(call.contract())) {
                throw new IllegalArgumentException("an office cannot call the contract " + call.contract());
            }
            if (call.call().size() > BatchContract.MAX_CALL_BYTES) {
                throw new IllegalArgumentException(
                        "a call in a step has at most " + BatchContract.MAX_CALL_BYTES + " bytes");
            }
        }
    }
}
