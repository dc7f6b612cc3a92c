package org.tallystick.benchmarks.cluster.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A number of clients, each of which waits until its request has ended before it submits the next. Each has accounts and a
 * node of its own. It signs its next request while the present one is on its way, as a client does that has work waiting.
 */
public final class ClosedLoop implements Load, RequestDesk.EndListener {
    private final RequestDesk desk;
    private final RequestFactory factory;
    private final List<Client> clients = new ArrayList<>();
    private final Map<Slot, Client> owners = new ConcurrentHashMap<>();
    private final ThreadLocal<Deque<Client>> waiting = ThreadLocal.withInitial(ArrayDeque::new);
    private volatile boolean running;

    /** With one slot for each account; they are shared out among the clients. */
    public ClosedLoop(int clientCount, int nodeCount, List<Slot> slots, RequestDesk desk, RequestFactory factory) {
        this.desk = desk;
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
        desk.listener(this);
        for (Client client : clients) {
            client.submitNext();
        }
        desk.flush();
        clients.forEach(Client::prepare);
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public void onEnd(LoadRequest request, boolean usedSequence) {
        Client client = owners.get(request.slot());
        client.ended(request, usedSequence);
        if (running) {
            client.submitNext();
            waiting.get().add(client);
        }
    }

    /** All that became possible has been submitted: send it, and then sign what comes next. */
    @Override
    public void onPause() {
        Deque<Client> toPrepare = waiting.get();
        if (!toPrepare.isEmpty()) {
            desk.flush();
            for (Client client = toPrepare.poll(); client != null; client = toPrepare.poll()) {
                client.prepare();
            }
        }
    }

    /** One client. */
    private final class Client {
        private final int node;
        private final List<Slot> slots = new ArrayList<>();
        private int turn;
        private LoadRequest prepared;

        Client(int node) {
            this.node = node;
        }

        synchronized void submitNext() {
            LoadRequest next = prepared == null ? draw() : prepared;
            prepared = null;
            desk.submit(next, node, System.nanoTime());
        }

        /** Signs the next request, unless it is of the very account whose request is on its way. */
        synchronized void prepare() {
            if (prepared == null && slots.size() > 1) {
                prepared = draw();
            }
        }

        synchronized void ended(LoadRequest request, boolean usedSequence) {
            if (usedSequence) {
                request.slot().used();
            }
        }

        private LoadRequest draw() {
            Slot slot = slots.get(turn);
            turn = (turn + 1) % slots.size();
            return factory.next(slot);
        }
    }
}
