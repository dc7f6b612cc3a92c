package org.tallystick.testkit.treasury;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;

/** Grants allowances from its own account. */
public final class Treasury extends RecordContract {
    public record Settings(int version) {}

    public record Allow(TokenContract.Approve approve) implements Call<Void> {}

    public Treasury(Settings settings) {
        super("treasury", settings.version(), settings);
        voidCall(Allow.class, (allow, context) -> context.call(allow.approve()));
    }
}
