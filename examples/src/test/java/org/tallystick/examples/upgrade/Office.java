package org.tallystick.examples.upgrade;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * A remote client that runs with the jars of either version. It works in rounds until its input has a line, and prints one line
 * for each round and attachment. It repeats no call, so a call that does not succeed ends it with an error.
 */
public final class Office {
    static final int BOOKINGS_PER_ROUND = 3;
    private static final int ROUNDS_PER_ATTACHMENT = 4;
    private static final int PAUSE_MILLIS = 250;

    private final String name;
    private final LedgerClient ledger;
    private final AccountClient account;
    private final AccountId owner;
    private final AppendOnlyLog log;
    private final KeyValueStore store;
    private final BlockingQueue<String> watched = new LinkedBlockingQueue<>();

    private Office(String name, LedgerClient ledger, AccountId owner) {
        this.name = name;
        this.ledger = ledger;
        this.account = ledger.account(keyOf(name));
        this.owner = owner;
        this.log = ledger.log(name).as(account);
        this.store = ledger.keyValueStore("rounds").as(account);
    }

    static PrivateKey keyOf(String office) {
        return PrivateKey.fromSeed(Arrays.copyOf(office.getBytes(StandardCharsets.UTF_8), 32));
    }

    /** Takes its name, the chain id, the account that owns the logs, the store and the tokens, and the gateways. */
    public static void main(String[] args) throws IOException, InterruptedException {
        try (RemoteLedger ledger = RemoteLedger.builder(Hash.fromHex(args[1]))
                .gateways(Stream.of(args).skip(3).map(URI::create).toList())
                .signIn(keyOf(args[0]))
                .connect()) {
            new Office(args[0], ledger, AccountId.fromHex(args[2])).work();
        }
    }

    private void work() throws IOException, InterruptedException {
        long first = log.size().join();
        log.subscribe(first, entry -> watched.add(entry.text()));
        CompletableFuture<Void> registration = CompletableFuture.completedFuture(null);
        for (long round = first; System.in.available() == 0; round++) {
            write(round);
            require(store.get(name).join().orElseThrow().text(), Long.toString(round));
            require(ledger.query(new Invoices.Booked(name)).join(), round * BOOKINGS_PER_ROUND);
            require(watched.poll(2, TimeUnit.MINUTES), Long.toString(round));
            System.out.println("round " + round);
            if (registration.isDone() && round % ROUNDS_PER_ATTACHMENT == 1) {
                registration.join();
                registration = register("Debtor-" + round);
            }
            require(watched.poll(PAUSE_MILLIS, TimeUnit.MILLISECONDS), null);
        }
        registration.join();
    }

    private void write(long round) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        writes.add(log.append(Long.toString(round)));
        writes.add(store.put(name, Long.toString(round)));
        writes.add(account.call(new TokenContract.TransferFrom(
                TokenContract.assetId(owner, "EUR"), owner, account.id(), Amount.of(1))));
        for (int i = 0; i < BOOKINGS_PER_ROUND; i++) {
            writes.add(account.call(new Invoices.Book(name)));
        }
        writes.forEach(CompletableFuture::join);
    }

    /** A deposit needs a custodian of the controller, so it is refused as busy if Assen's node stays down for long. */
    private CompletableFuture<Void> register(String debtor) {
        Attachment<Invoices.Debtor> attachment =
                Attachment.of(new Invoices.Debtor(debtor)).about(account.id()).keptFor("assen");
        return account.call(new Invoices.Register(attachment))
                .thenAccept(result -> System.out.println("debtor " + debtor + " " + result.value()))
                .exceptionallyCompose(failure -> failure.getMessage().contains("too few custodians")
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure));
    }

    private static void require(Object actual, Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new IllegalStateException("expected " + expected + ", but got " + actual);
        }
    }
}
