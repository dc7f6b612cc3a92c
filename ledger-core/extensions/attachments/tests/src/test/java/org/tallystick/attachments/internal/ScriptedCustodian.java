package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.spi.attachments.CustodianOptions;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.testkit.store.InMemoryAttachments;

/** A custodian's components with an empty store on a {@link ScriptedLink}, for testing individual tasks. */
final class ScriptedCustodian {
    private ScriptedCustodian() {}

    static CustodianContext assemble(ScriptedLink link, SimulatedTime time) throws IOException {
        InMemoryAttachments disk = new InMemoryAttachments();
        CustodianOptions options = new CustodianOptions(Set.of(), Duration.ofDays(1), Set.of(), List.of());
        return assemble(
                link,
                time,
                new CustodianSetup(disk, disk, ScriptedLink.SELF, SaltSource.SECURE, options, Optional.empty(), false));
    }

    static CustodianContext assemble(ScriptedLink link, SimulatedTime time, CustodianSetup setup) throws IOException {
        CustodianStore store = CustodianStore.open(
                setup,
                link.markerRecord(),
                StoreLabel.ownerOf(link.chainId(), ScriptedLink.SELF.publicKey()),
                StoreMark.NONE,
                files -> false,
                link::now);
        CustodianRuntime runtime = time.runtime();
        AttachmentRegistryClient register = new AttachmentRegistryClient(link, ScriptedLink.SELF, runtime);
        return new CustodianContext(
                link,
                runtime,
                register,
                new CustodianLease(link::isRunning, runtime),
                new TransferLimiter(runtime),
                store,
                new CustodianClient(new SealedChannel(link::send, node -> 0, runtime, link.chainId()), runtime),
                new AttachmentMirror(setup, store, link),
                new CustodianClock(link, runtime, store));
    }
}
