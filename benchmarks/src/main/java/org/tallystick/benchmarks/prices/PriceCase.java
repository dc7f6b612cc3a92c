package org.tallystick.benchmarks.prices;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A line of {@code cases.txt}.
 *
 * @param preparation the Java statements that run before the measurement
 * @param operation the Java expression or statements to repeat
 */
record PriceCase(String family, String preparation, String operation) {
    /** Repeats the operation within a round, so that the loop's own steps count for little. */
    private static final int COPIES = 4;

    /** Returns all cases. The first is the plain loop. */
    static List<PriceCase> all() throws IOException {
        List<PriceCase> cases = new ArrayList<>();
        String family = "";
        for (String line : resource("cases.txt").lines().toList()) {
            if (line.startsWith(" ")) {
                String[] parts = line.split(" \\| ", 2);
                cases.add(new PriceCase(family, parts[0].strip(), parts[1]));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                family = line;
            }
        }
        return cases;
    }

    /** Returns the source of a contract whose query runs a case by its index. */
    static String contractOf(List<PriceCase> cases) throws IOException {
        StringBuilder methods = new StringBuilder();
        StringBuilder branches = new StringBuilder();
        for (int i = 0; i < cases.size(); i++) {
            methods.append(cases.get(i).method("case" + i));
            branches.append("case " + i + " -> case" + i + "(rounds, state);\n");
        }
        String dispatch = "static void run(int number, int rounds, StateReader state) { switch (number) {\n";
        return resource("Cases.java.txt").replace("// CASES", methods + dispatch + branches + "}}");
    }

    /** An operation's result is stored in an array, so that the JIT compiler does not remove the operation. */
    private String method(String name) {
        String statement = operation.endsWith(";") ? operation : "results[round & 1] = " + operation + ";";
        return "static void " + name + "(int rounds, StateReader state) { " + preparation
                + " Object[] results = new Object[2]; state.get(Bytes.EMPTY);"
                + " for (int round = 0; round < rounds; round++) { " + statement.repeat(COPIES) + " } }\n";
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = PriceCase.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
