package org.tallystick.node.internal.tenant;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * The hosts across which an organisation shards its tenants, numbered from 0 like the pods of a StatefulSet.
 *
 * <p>A tenant belongs to the pod with the highest SHA-256 of {@code NAME/NUMBER} (rendezvous hashing). So a further pod takes its
 * share from all others, and nothing moves between these.
 *
 * @param own the number of this pod; at least {@code size} while it is being emptied
 * @param size the number of pods that get tenants
 * @param addressPattern HOST:PORT of a pod, with {@link #NUMBER} for its number
 */
public record PodSet(int own, int size, String addressPattern) {
    /** Placeholder for the pod ordinal in an address. */
    public static final String NUMBER = "{}";

    /** The maximum number of pods. */
    public static final int MAX_SIZE = 1_000;

    /** Checks the size. */
    public PodSet {
        if (size < 1 || size > MAX_SIZE) {
            throw new IllegalArgumentException("expected a number of pods from 1 to " + MAX_SIZE + ", not " + size);
        }
    }

    /** Returns the ordinal of the pod a tenant is assigned to. */
    public int homeOf(String tenant) {
        return IntStream.range(0, size)
                .boxed()
                .max(Comparator.comparing(
                        pod -> Sha256.hash(Bytes.utf8(tenant + "/" + pod)).toHex()))
                .orElseThrow();
    }

    /** Whether a tenant is assigned to this pod. */
    public boolean isHomeOf(String tenant) {
        return homeOf(tenant) == own;
    }

    /** HOST:PORT of a pod. */
    public String addressOf(int pod) {
        return addressPattern.replace(NUMBER, Integer.toString(pod));
    }

    /** Returns the pods eligible for tenants, plus this pod, in ascending order. */
    public List<Integer> withOwn() {
        return IntStream.concat(IntStream.range(0, size), IntStream.of(own))
                .distinct()
                .boxed()
                .toList();
    }
}
