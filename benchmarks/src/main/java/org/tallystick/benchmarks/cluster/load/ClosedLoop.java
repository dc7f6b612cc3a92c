package org.tallystick.benchmarks.cluster.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closed-loop load generator: each client waits for a response before submitting its next request. Each has its own accounts,
 * is pinned to a node, and signs its next request while the current one is in flight.
 */
public final class ClosedLoop implements Load, RequestDispatcher.CompletionListener {
    private final RequestDispatcher dispatcher;
    private final RequestFactory factory;
    private final List<Client> clients = new ArrayList<>();
    private final Map<Slot, Client> owners = new ConcurrentHashMap<>();
    private final ThreadLocal<Deque<Client>> waiting = ThreadLocal.withInitial(ArrayDeque::new);
    private volatile boolean running;

    /** Distributes the slots, one per account, among the clients. */
    public ClosedLoop(
            int clientCount, int nodeCount, List<Slot> slots, RequestDispatcher dispatcher, RequestFactory factory) {
        this.dispatcher = dispatcher;
        this.factory = factory;
        for (int i = 0; i < clientCount; i++) {
            clients.add(new Client(i % nodeCount));
        }
        for (int i = 0; i < slots.size(); i++) {
            Client owner = clients.get(i % clientCount);
            owner.slots.add(slots.get(i));
            owners.put(slots.get(i), owner);
        }
    }

    @Override
    public void start() {
        running = true;
        dispatcher.listener(this);
        for (Client client : clients) {
            client.submitNext();
        }
        dispatcher.flush();
        clients.forEach(Client::prepare);
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public void onComplete(LoadRequest request, boolean usedSequence) {
        Client client = owners.get(request.slot());
        client.onCompleted(request, usedSequence);
        if (running) {
            client.submitNext();
            waiting.get().add(client);
        }
    }

    /** Flushes the submitted requests, then signs the next ones. */
    @Override
    public void onBatchComplete() {
        Deque<Client> toPrepare = waiting.get();
        if (!toPrepare.isEmpty()) {
            dispatcher.flush();
            for (Client client = toPrepare.poll(); client != null; client = toPrepare.poll()) {
                client.prepare();
            }
        }
    }

    /** One client. */
    private final class Client {
        private final int node;
        private final List<Slot> slots = new ArrayList<>();
        private int slotIndex;
        private LoadRequest prepared;

        Client(int node) {
            this.node = node;
        }

        synchronized void submitNext() {
            LoadRequest next = prepared == null ? draw() : prepared;
            prepared = null;
            dispatcher.submit(next, node, System.nanoTime());
        }

        /** Signs the next request, unless its account has a request in flight. */
        synchronized void prepare() {
            if (prepared == null && slots.size() > 1) {
                prepared = draw();
            }
        }

        synchronized void onCompleted(LoadRequest request, boolean usedSequence) {
            if (usedSequence) {
                request.slot().used();
            }
        }

        private LoadRequest draw() {
            Slot slot = slots.get(slotIndex);
            slotIndex = (slotIndex + 1) % slots.size();
            return factory.next(slot);
        }
    }
}
