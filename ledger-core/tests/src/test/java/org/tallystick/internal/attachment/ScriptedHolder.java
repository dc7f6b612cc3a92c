package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.testkit.store.InMemoryAttachments;

/** The parts of a holder with an empty store on a {@link ScriptedLink}, for tests of single duties. */
final class ScriptedHolder {
    private ScriptedHolder() {}

    static HolderParts assemble(ScriptedLink link, SimulatedTime time) throws IOException {
        InMemoryAttachments disk = new InMemoryAttachments();
        HolderOptions options = new HolderOptions(Set.of(), Duration.ofDays(1), Set.of(), List.of());
        HolderStore store = HolderStore.open(
                new HolderSetup(disk, disk, ScriptedLink.SELF, SaltSource.SECURE, options),
                link.note(),
                StoreLabel.ownerOf(link.chainId(), ScriptedLink.SELF.publicKey()),
                StoreMark.NONE,
                files -> false,
                link::now);
        HolderRuntime runtime = time.runtime();
        RegisterClient register = new RegisterClient(link, ScriptedLink.SELF, runtime);
        return new HolderParts(
                link,
                runtime,
                register,
                new HolderLease(link::isRunning, runtime),
                new TransferLimiter(runtime),
                store,
                new HolderClient(new SealedChannel(link::send, runtime, link.chainId()), runtime));
    }
}
