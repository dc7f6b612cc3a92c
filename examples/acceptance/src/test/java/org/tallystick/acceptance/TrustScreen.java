package org.tallystick.acceptance;

import static org.tallystick.acceptance.InBrowser.see;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Locator.WaitForOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitForSelectorState;
import org.tallystick.proof.Checkpoint;

/** Steps on the screen "What this browser trusts". */
final class TrustScreen {
    private TrustScreen() {}

    /** Withdraws the accepted recoveries, and gives a checkpoint: first in vain with its block's hash, then with its id. */
    static void replaceRecoveryByCheckpoint(Page page, Checkpoint checkpoint) {
        go(page, "trust");
        press(page, "Withdraw your acceptance");
        page.getByText("Recoveries that you accepted")
                .waitFor(new WaitForOptions().setState(WaitForSelectorState.DETACHED));
        page.setInputFiles(
                "[type=file]",
                new FilePayload("trusted", "", checkpoint.toBytes().toArray()));
        page.getByLabel("Id of the checkpoint").fill(checkpoint.block().toHex());
        press(page, "Use the file");
        see(page, "not the trust file or checkpoint that you mean");
        page.getByLabel("Id of the checkpoint").fill(checkpoint.id().toHex());
        press(page, "Use the file");
        see(page, "Proofs start from a checkpoint");
    }
}
