package org.tallystick.benchmarks.soak.hostile;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.node.cluster.LocalCluster;

/**
 * A member with a validator, a governor, an emergency stop key and staff.
 *
 * @param index the index of its node and its governor in the cluster
 */
record Participant(int index, String name, Signer governor, Signer stopper, List<Signer> staff) {
    private static final int STAFF = 24;

    static Participant of(LocalCluster cluster, int index) {
        String name = cluster.name(index);
        List<Signer> staff = IntStream.range(0, STAFF)
                .mapToObj(number -> signer(cluster.accountKey(name + " staff " + number)))
                .toList();
        Signer stopper = signer(cluster.accountKey(name + " stopper"));
        return new Participant(index, name, signer(cluster.governorKey(index)), stopper, staff);
    }

    private static Signer signer(PrivateKey key) {
        return SignatureProvider.AUTO.signer(key);
    }

    static AccountId accountOf(Signer signer) {
        return AccountCodec.idOf(signer.publicKey());
    }

    /** Maps any number to a staff signer. */
    Signer staff(long number) {
        return staff.get((int) (number % STAFF));
    }
}
