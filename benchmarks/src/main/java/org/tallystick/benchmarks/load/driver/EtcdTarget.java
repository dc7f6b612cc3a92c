package org.tallystick.benchmarks.load.driver;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The remote baseline: synced puts and linearizable gets on one etcd node. Needs the libraries of {@code jetcd.xml}. */
final class EtcdTarget implements ReadableTarget {
    private static final int PAGE_SIZE = 10_000;

    /** The lowest key. As the end of a range, it stands for no end. */
    private static final String NUL = "\0";

    private final EtcdServer server;
    private final Client client;
    private final KV store;

    EtcdTarget(Path directory, Path program) throws IOException, InterruptedException {
        server = new EtcdServer(program, directory);
        client = Client.builder().endpoints(server.clientAddress()).build();
        store = client.getKVClient();
    }

    @Override
    public CompletableFuture<?> write(long number) {
        return store.put(bytes(StoreKeys.of(number)), bytes(RandomText.of(number)));
    }

    @Override
    public CompletableFuture<Boolean> matches(long number) {
        return store.get(bytes(StoreKeys.of(number)))
                .thenApply(response -> response.getKvs().size() == 1
                        && text(response.getKvs().get(0).getValue()).equals(RandomText.of(number)));
    }

    @Override
    public List<String> readBack(long writes) {
        ReadBack readBack = new ReadBack();
        List<KeyValue> page = pageFrom(NUL);
        while (!page.isEmpty()) {
            page.forEach(entry -> readBack.check(StoreKeys.numberOf(text(entry.getKey())), text(entry.getValue())));
            page = pageFrom(text(page.get(page.size() - 1).getKey()) + NUL);
        }
        return readBack.problems(writes);
    }

    private List<KeyValue> pageFrom(String key) {
        GetOption range =
                GetOption.builder().withRange(bytes(NUL)).withLimit(PAGE_SIZE).build();
        return store.get(bytes(key), range).join().getKvs();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private static String text(ByteSequence bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        try (server) {
            client.close();
        }
    }
}
