package org.tallystick.node.internal;

import java.util.regex.Pattern;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;

/** Rewords how a loss is declared, for a node that is built from settings and not with {@code LedgerBuilder}. */
public enum LossRemedy implements LedgerService {
    /** Names only the setting. */
    SETTING("declare-loss=$1"),

    /** Also names the method of {@code TallystickBuilder}. */
    EMBEDDED("declare-loss=$1 (in Java: setting(\"declare-loss\", \"$1\"))");

    private static final Pattern WITH_BUILDER_METHOD = Pattern.compile("declare-loss=(\\w+) \\(in Java: [\\w.]+\\)");

    private final String replacement;

    LossRemedy(String replacement) {
        this.replacement = replacement;
    }

    /** Rewords a message, unless it has been reworded already. */
    public String reword(String message) {
        return WITH_BUILDER_METHOD.matcher(message).replaceAll(replacement);
    }

    @Override
    public String remedy(Health.Finding finding) {
        return reword(finding.remedy());
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public void close() {}
}
