package org.tallystick.internal.execution;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/** A set of a contract's calls that is tested without decoding: an encoded call begins with its name and a zero byte. */
record CallNames(List<Bytes> prefixes) {
    static CallNames of(Class<?>... calls) {
        return new CallNames(Stream.of(calls)
                .map(call -> Bytes.utf8(call.getSimpleName() + '\0'))
                .toList());
    }

    boolean contains(Transaction body) {
        Bytes call = body.call();
        return prefixes.stream()
                .anyMatch(prefix -> call.size() >= prefix.size()
                        && call.slice(0, prefix.size()).equals(prefix));
    }
}
