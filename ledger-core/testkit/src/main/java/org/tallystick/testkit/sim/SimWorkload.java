package org.tallystick.testkit.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.tallystick.model.AccountId;

/** Clients that transfer tokens between some accounts, each over several lanes, through whichever node is up. */
public final class SimWorkload {
    private final List<SimClient> clients = new ArrayList<>();
    private final List<AccountId> accounts;
    private final List<SimMaliciousClient> maliciousClients = new ArrayList<>();

    /**
     * Creates the clients without starting them.
     *
     * @param accountCount number of accounts, each with an asset of its own
     * @param lanes number of lanes of each
     * @param pause the maximum time between a response and the next transaction, in nanoseconds
     */
    public SimWorkload(SimCluster cluster, int accountCount, int lanes, long pause, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        accounts = IntStream.range(0, accountCount)
                .mapToObj(index -> SimClient.accountId(cluster.crypto().account(index)))
                .toList();
        for (int index = 0; index < accountCount; index++) {
            for (int lane = 0; lane < lanes; lane++) {
                clients.add(new SimClient(cluster, accounts, index, lane, random.nextLong(), pause));
            }
        }
    }

    /** Adds a malicious client with its own account. */
    public void addMaliciousClient(SimCluster cluster, long pause, long seed) {
        maliciousClients.add(new SimMaliciousClient(cluster, accounts.size() + maliciousClients.size(), seed, pause));
    }

    /** Starts all clients. */
    public void start() {
        clients.forEach(SimClient::start);
        maliciousClients.forEach(SimMaliciousClient::start);
    }

    /** Raises the clients' maximum pause to the given nanoseconds; never lowers it. */
    public void slowDown(long nanos) {
        clients.forEach(client -> client.slowDown(nanos));
    }

    /** Ends every client's pause before its next transaction. */
    public void skipPauses() {
        clients.forEach(SimClient::skipPause);
    }

    /** Makes every client submit now. */
    public void submitNow() {
        clients.forEach(SimClient::submitNow);
    }

    /** Stops the malicious clients. */
    public void stopMaliciousClients() {
        maliciousClients.forEach(SimMaliciousClient::stop);
    }

    /** Stops creating transactions; those in flight are completed. */
    public void stop() {
        clients.forEach(SimClient::stop);
        maliciousClients.forEach(SimMaliciousClient::stop);
    }

    /** Resumes the clients. */
    public void resume() {
        clients.forEach(SimClient::resume);
    }

    /** Resumes only the first client, with a maximum pause in nanoseconds. Each of its transactions makes a block. */
    public void resumeOneClient(long pause) {
        clients.get(0).resume(pause);
    }

    /** Whether every transaction made so far has a known outcome. */
    public boolean isIdle() {
        return clients.stream().allMatch(SimClient::isIdle);
    }

    /** How many transactions are known to be in the ledger. */
    public long settled() {
        return clients.stream().mapToLong(client -> client.settled().size()).sum();
    }

    /** The accounts of the clients. */
    public List<AccountId> accounts() {
        return accounts;
    }

    /** The honest clients. */
    public List<SimClient> clients() {
        return clients;
    }
}
