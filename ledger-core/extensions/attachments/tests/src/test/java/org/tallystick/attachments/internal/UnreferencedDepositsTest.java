package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.store.InMemoryAttachments;

class UnreferencedDepositsTest {

    private static final NodeId NODE = new NodeId(MockSigner.numbered(1).publicKey());

    private final InMemoryAttachments disk = new InMemoryAttachments();

    private static UnreferencedDeposits.Origin origin(String sender) {
        return new UnreferencedDeposits.Origin(NODE, new AccountId(Sha256.hash(Bytes.utf8(sender))));
    }

    private static Hash put(SealedFiles files, int number) throws IOException {
        Hash terms = Sha256.hash(Bytes.utf8("terms " + number));
        return files.put(
                        "town",
                        Instant.EPOCH,
                        () -> {},
                        out -> AttachmentContent.write(terms, List.of(), SaltSource.SECURE, out))
                .commitment();
    }

    @Test
    void anAccountThatHasUsedUpItsQuotaGetsCapacityWhenACallNamesOneDeposit() throws IOException {
        SealedFiles files = new SealedFiles(disk, disk, disk.open());
        Hash fromBeforeTheStart = put(files, -1);
        UnreferencedDeposits unnamed = new UnreferencedDeposits(files);
        assertThat(unnamed.all()).containsExactly(fromBeforeTheStart);
        Hash last = fromBeforeTheStart;
        for (int number = 0; number < UnreferencedDeposits.MAX_FILES_PER_ACCOUNT; number++) {
            last = put(files, number);
            unnamed.add(last, origin("flood"));
        }

        assertThatThrownBy(() -> unnamed.requireQuota(origin("flood"))).isInstanceOf(LedgerBusyException.class);
        unnamed.requireQuota(origin("parent"));
        unnamed.remove(last);
        unnamed.requireQuota(origin("flood"));
    }
}
