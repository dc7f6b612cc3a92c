package org.tallystick.ballot;

import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.ListCredentials;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.internal.relay.VoterCodes;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.internal.common.runtime.ServiceFutures;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/**
 * Generates voting codes and uploads their public credentials to the ledger. An instance holds only the sorted credentials, so
 * it knows neither the codes nor their order. The caller stores and distributes the codes, and destroys them when the poll
 * closes. Immutable.
 */
public final class Registrar {
    private final String poll;
    private final List<Bytes> credentials;
    private final List<Batch> batches;
    private final CredentialList list;

    private Registrar(String poll, List<Bytes> sorted) {
        this.poll = poll;
        this.credentials = sorted;
        this.batches = Batch.chain(sorted);
        this.list = new CredentialList(
                sorted.size(),
                0,
                RecordJson.hash(RecordJson.points(sorted)),
                batches.get(0).link());
    }

    /** Generates a random poll id. Call this first, because credentials depend on it. */
    public static String newPollId() {
        return VoterCodes.digitsOf(randomHash(JdkProvider.random()));
    }

    /**
     * Generates random 128-bit codes, formatted as dash-separated groups of 5, 6, 5 and 6 characters.
     *
     * @param count from 1 to {@link PollRecords#MAX_CREDENTIALS}
     */
    public static List<String> newCodes(int count) {
        requireSize(count);
        SecureRandom random = JdkProvider.random();
        return Stream.generate(() -> code(randomHash(random))).limit(count).toList();
    }

    /**
     * Derives a code from a secret.
     *
     * @param secret random, used for this one code, and never derived from a key that outlasts the poll
     */
    public static String code(Hash secret) {
        return VoterCodes.parse(VoterCodes.digitsOf(secret));
    }

    /**
     * Creates the credential list for these codes. Performs one curve multiplication per code, on the calling thread.
     *
     * @throws IllegalArgumentException if a code is malformed or duplicated, or there are none or too many
     */
    public static Registrar of(String poll, List<String> codes) {
        HostLibrary.RECENT_BOUNCY_CASTLE.require();
        requireSize(codes.size());
        return ofCredentials(
                poll,
                codes.stream().map(code -> VoterCodes.credentialOf(poll, code)).toList());
    }

    /** Creates the list from the {@link #credentials} of an earlier instance, in any order. The contract validates the keys. */
    public static Registrar ofCredentials(String poll, List<Bytes> credentials) {
        requireSize(credentials.size());
        List<Bytes> sorted = credentials.stream().distinct().sorted().toList();
        if (sorted.size() < credentials.size()) {
            throw new IllegalArgumentException("a code appears twice in the list");
        }
        return new Registrar(poll, sorted);
    }

    private static void requireSize(int count) {
        if (count < 1 || count > PollRecords.MAX_CREDENTIALS) {
            throw new IllegalArgumentException(
                    "a poll has 1 to " + PollRecords.MAX_CREDENTIALS + " codes, not " + count);
        }
    }

    private static Hash randomHash(SecureRandom random) {
        byte[] bytes = new byte[Hash.SIZE];
        random.nextBytes(bytes);
        return Hash.of(bytes);
    }

    /** The poll's id. */
    public String poll() {
        return poll;
    }

    /** Returns the public credentials in ascending order. */
    public List<Bytes> credentials() {
        return credentials;
    }

    /** Returns the description of this list for the poll's terms. */
    public CredentialList list() {
        return list;
    }

    /** Like {@link #list()}, for a list of which {@code spares} codes are withheld as replacements. */
    public CredentialList list(int spares) {
        return new CredentialList(list.size(), spares, list.hash(), list.firstLink());
    }

    /** Returns the calls that publish the list, in order. The head's {@code listed} is the number of credentials published so far. */
    public List<ListCredentials> calls() {
        return batches.stream().map(batch -> new ListCredentials(poll, batch)).toList();
    }

    /**
     * Submits the outstanding {@link #calls} of the proposed poll, one per block, and waits for each. Call it again after a
     * failure; several accounts may upload concurrently.
     *
     * @param sender needs no role; its organisation's quota pays
     * @throws LedgerException if the terms name another list, or a call does not succeed
     */
    public void upload(Ledger ledger, AccountClient sender) throws InterruptedException {
        CredentialList approved =
                ledger.state().queryBlocking(new TermsOf(poll)).credentials();
        if (!approved.equals(list(approved.spares()))) {
            throw new LedgerException("the terms of the poll " + poll + " name another list of credentials");
        }
        int listed = listedOn(ledger);
        while (listed < list.size()) {
            Batch next = batches.get(listed / PollRecords.BATCH_SIZE);
            CallOutcome<Void> result = ServiceFutures.await(sender.callForOutcome(new ListCredentials(poll, next)));
            int before = listed;
            listed = listedOn(ledger);
            if (listed == before) { // otherwise this call or another sender's succeeded
                result.resultOrThrow();
            }
        }
    }

    private int listedOn(Ledger ledger) {
        return ledger.state().queryBlocking(new HeadOf(poll)).orElseThrow().listed();
    }
}
