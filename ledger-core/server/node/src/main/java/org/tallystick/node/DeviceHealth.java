package org.tallystick.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.signers.DeviceException;
import org.tallystick.signers.DeviceSigner;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;

/**
 * Reports the failures and warnings of a node's keys in an HSM or Vault as health findings. It also opens an account key in Vault
 * that nothing has needed yet, since only an open key's token is renewed.
 */
final class DeviceHealth implements LedgerService {
    private static final RetryPolicy OPENING =
            RetryPolicy.of(new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30)), DeviceHealth::describeOpening);

    private final NodeSettings settings;
    private final Map<String, DeviceSigner> devicesBySetting;
    private Runnable stopOpening = () -> {};

    /** @param devicesBySetting a thread-safe view of the open keys */
    DeviceHealth(NodeSettings settings, Map<String, DeviceSigner> devicesBySetting) {
        this.settings = settings;
        this.devicesBySetting = devicesBySetting;
    }

    @Override
    public void start(Ledger ledger) {
        if (settings.text(Setting.ACCOUNT).startsWith("vault:")
                && !devicesBySetting.containsKey(Setting.ACCOUNT.key())) {
            NodeRuntime runtime = ledger.operations().newRuntime("account-key");
            BackgroundTask task = BackgroundTask.builder(OPENING, runtime, runtime.serial("open"))
                    .reportTo(ledger.operations().taskWarnings())
                    .build(() -> {
                        settings.account();
                        return BackgroundTask.UNTIL_WOKEN;
                    });
            stopOpening = () -> {
                task.close();
                runtime.close();
            };
            task.start(Duration.ZERO);
        }
    }

    private static String describeOpening(Throwable failure) {
        return "The account key cannot be opened: "
                + (failure instanceof DeviceException ? failure.getMessage() : "check the setting account") + ".";
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        devicesBySetting.forEach((setting, device) -> {
            device.problem().ifPresent(text -> warnings.add("The device of " + setting + " fails: " + text + "."));
            device.warning()
                    .ifPresent(text -> warnings.add("The device of " + setting + " needs attention: " + text + "."));
        });
        return warnings;
    }

    @Override
    public void close() {
        stopOpening.run();
    }
}
