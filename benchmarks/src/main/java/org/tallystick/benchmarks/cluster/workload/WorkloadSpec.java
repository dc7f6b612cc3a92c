package org.tallystick.benchmarks.cluster.workload;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.model.AccountId;

/**
 * A workload with its parameters.
 *
 * @param kind which workload
 * @param size of {@code transfer}, the minimum call data size in bytes; of the others, the number of customers or records
 * @param skew the exponent of the Zipf distribution from which records or receivers are drawn, from 0 for uniform to 2
 * @param reads the share of requests that are queries, from 0 to 1
 */
public record WorkloadSpec(WorkloadKind kind, int size, double skew, double reads) {
    /** The default call data size of a transfer, in bytes. */
    public static final int DEFAULT_PAYLOAD = 256;

    /** The default number of customers or records. */
    public static final int DEFAULT_RECORDS = 10_000;

    /** Validates the parameters, with user-facing error messages. */
    public WorkloadSpec {
        if (kind == WorkloadKind.TRANSFER) {
            require(size >= 0 && size <= 1_024, "--payload must be from 0 to 1024");
        } else {
            require(size >= 2 && size <= 1_000_000, "--records must be from 2 to 1000000");
        }
        require(skew >= 0 && skew <= 2, "--skew must be from 0 to 2");
        require(reads >= 0 && reads <= 1, "--reads must be from 0 to 1, such as 0.95");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Creates the workload for the accounts that send it, and the treasury that prepares its state. */
    public Workload create(AccountId treasury, List<AccountId> accounts) {
        return switch (kind) {
            case TRANSFER -> new TransferWorkload(treasury, accounts, size, skew);
            case SMALLBANK -> new SmallbankWorkload(size, skew);
            case KV -> new KeyValueWorkload(size, skew);
        };
    }

    /** Whether the workload consists of uniformly distributed transfers and no reads. */
    public boolean isPlain() {
        return kind == WorkloadKind.TRANSFER && skew == 0 && reads == 0;
    }

    /** The display name of one request. */
    public String noun() {
        return isPlain() ? "transfer" : "request";
    }

    /** The parameters, keyed by the names used in results. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("workload", kind.id());
        fields.put(sizeName(), size);
        fields.put("skew", skew);
        fields.put("read_share", reads);
        return fields;
    }

    /** The {@code cluster} command options that select this workload. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>(List.of("--" + sizeName(), Integer.toString(size)));
        if (!isPlain()) {
            words.addAll(List.of("--workload", kind.id(), "--skew", plain(skew), "--reads", plain(reads)));
        }
        return words;
    }

    /** A name for use in file names. */
    public String name() {
        return kind.id() + size + "-s" + plain(skew) + "-r" + plain(reads);
    }

    /** A human-readable description. */
    public String text() {
        String amount =
                kind == WorkloadKind.TRANSFER ? size + " bytes" : String.format(Locale.ROOT, "%,d records", size);
        return isPlain() ? amount : kind.id() + ", " + amount + ", skew " + plain(skew) + ", reads " + plain(reads);
    }

    private String sizeName() {
        return kind == WorkloadKind.TRANSFER ? "payload" : "records";
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
