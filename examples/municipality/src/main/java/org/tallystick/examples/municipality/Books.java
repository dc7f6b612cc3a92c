package org.tallystick.examples.municipality;

import java.time.Instant;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.BlockListener;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrdered;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booked;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booking;
import org.tallystick.contracts.entitlement.EntitlementRecords.CardSet;
import org.tallystick.contracts.entitlement.EntitlementRecords.Granted;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaidOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payment;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payout;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayoutId;
import org.tallystick.contracts.entitlement.EntitlementRecords.PeriodClosed;
import org.tallystick.contracts.entitlement.EntitlementRecords.Purchase;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.Settlement;
import org.tallystick.examples.municipality.Casework.Credential;
import org.tallystick.examples.municipality.Casework.CredentialSet;
import org.tallystick.examples.municipality.Casework.Described;
import org.tallystick.examples.municipality.Casework.Filed;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;

/** Indexes of the ledger's events, rebuilt from the blocks at each start. They hold no personal data. One thread writes, all read. */
final class Books implements BlockListener {
    enum Posting {
        GRANTED,
        PAID,
        REFUNDED
    }

    /** A change of a scheme's totals. {@code consent} is the transaction that has the holder's signature, if one is needed. */
    record JournalLine(
            Posting posting,
            Instant at,
            long height,
            long units,
            Hash person,
            Optional<AccountId> shop,
            Hash transaction,
            Optional<Hash> consent) {}

    record Sale(PaymentId id, Payment payment, Hash consent) {}

    final Map<Scheme, Offer> offers = new ConcurrentSkipListMap<>(Comparator.comparing(Scheme::name));
    final Map<Owner, List<Granted>> grants = new ConcurrentHashMap<>();
    final Map<Owner, Map<AccountId, Amount>> cards = new ConcurrentHashMap<>();
    final Map<PaymentId, Sale> sales = new ConcurrentHashMap<>();
    final Set<Member> payees = ConcurrentHashMap.newKeySet();
    final Map<PayoutId, Payout> payouts = new ConcurrentHashMap<>();
    final Map<PayoutId, Hash> debits = new ConcurrentHashMap<>();
    final Map<Member, Instant> returns = new ConcurrentHashMap<>();
    final NavigableMap<Long, Instant> periods = new ConcurrentSkipListMap<>();
    final Map<AccountId, Hash> phones = new ConcurrentHashMap<>();
    final Deque<Long> erasures = new ConcurrentLinkedDeque<>();

    private final Map<Hash, Credential> credentials = new ConcurrentHashMap<>();
    private final Map<Object, Deque<PaymentId>> salesByParty = new ConcurrentHashMap<>();
    private final Map<Scheme, Queue<JournalLine>> journals = new ConcurrentHashMap<>();
    private final Map<ContractId, ContractCodec> contracts;
    private final Consumer<Event> dossiers;
    private long height; // guarded by this

    Books(Ledger ledger, Consumer<Event> dossiers) {
        this.dossiers = dossiers;
        this.contracts = Stream.of(Booked.class, Filed.class, ErasureOrdered.class)
                .map(ledger.state()::codec)
                .collect(Collectors.toMap(ContractCodec::id, same -> same));
    }

    Credential credential(Hash id) {
        return credentials.getOrDefault(id, Credential.FIRST);
    }

    /** The sales of a shop's account or of an {@link Owner}, the newest first. */
    Stream<Sale> salesOf(Object party) {
        return Stream.ofNullable(salesByParty.get(party)).flatMap(Deque::stream).map(sales::get);
    }

    Stream<JournalLine> journal(Scheme scheme) {
        return Stream.ofNullable(journals.get(scheme)).flatMap(Queue::stream);
    }

    boolean canPay(Owner owner) {
        Granted grant = grants.get(owner).get(0);
        long spent = salesOf(owner)
                .map(Sale::payment)
                .filter(payment -> payment.booking() != Booking.CANCELLED)
                .mapToLong(payment ->
                        payment.purchase().amount().minus(payment.refunded()).units())
                .sum();
        return grant.active() && spent < grant.granted().units();
    }

    long openPeriod() {
        return periods.size() + 1L;
    }

    /** Waits up to five seconds for a block to be indexed. */
    synchronized void await(long wanted) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        try {
            while (height < wanted && end - System.nanoTime() > 0) {
                wait(500);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (height < wanted) {
            throw new LedgerBusyException("the application is still reading blocks");
        }
    }

    @Override
    public void onBlock(FinalBlock block) {
        try {
            for (Receipt receipt : block.receipts()) {
                for (ContractEvent event : receipt.events()) {
                    if (contracts.containsKey(event.contract())) {
                        index(contracts.get(event.contract()).event(event), block, receipt.transactionId());
                    }
                }
            }
        } catch (MalformedException e) {
            throw new LedgerException("block " + block.height() + " needs a newer application", e);
        }
        synchronized (this) {
            height = block.height();
            notifyAll();
        }
    }

    private void index(Event event, FinalBlock block, Hash transaction) {
        if (event instanceof Booked booked) {
            book(booked, block, transaction);
        } else if (event instanceof Granted grant) {
            List<Granted> before = grants.getOrDefault(grant.owner(), List.of());
            long more = grant.granted().units()
                    - (before.isEmpty() ? 0 : before.get(0).granted().units());
            grants.put(
                    grant.owner(),
                    Stream.concat(Stream.of(grant), before.stream()).toList());
            post(
                    grant.owner().scheme(),
                    new JournalLine(
                            Posting.GRANTED,
                            block.timestamp(),
                            block.height(),
                            more,
                            grant.owner().person(),
                            Optional.empty(),
                            transaction,
                            Optional.empty()));
        } else if (event instanceof CardSet set
                && !set.card().hash().equals(set.owner().person())) {
            cards.computeIfAbsent(set.owner(), any -> new ConcurrentHashMap<>()).put(set.card(), set.upTo());
        } else if (event instanceof PaidOut paid) {
            payouts.put(paid.id(), paid.payout());
            if (paid.payout().settlement() == Settlement.RETURNED) {
                returns.put(paid.id().payee(), block.timestamp());
            } else if (paid.payout().settlement() == Settlement.DEBITED) {
                debits.put(paid.id(), paid.payout().entry());
            }
        } else if (event instanceof PeriodClosed closed) {
            periods.put(closed.period(), block.timestamp());
        } else if (event instanceof Described described) {
            offers.put(described.scheme(), described.offer());
            dossiers.accept(described);
        } else if (event instanceof CredentialSet set) {
            credential(set.id()).phone().ifPresent(phones::remove);
            credentials.put(set.id(), set.credential());
            set.credential().phone().ifPresent(phone -> phones.put(phone, set.id()));
            dossiers.accept(set);
        } else if (event instanceof ErasureOrdered ordered) {
            erasures.addFirst(ordered.order());
            dossiers.accept(ordered);
        } else if (event instanceof Filed) {
            dossiers.accept(event);
        }
    }

    private void book(Booked booked, FinalBlock block, Hash transaction) {
        Payment payment = booked.payment();
        Purchase purchase = payment.purchase();
        Sale before = sales.get(booked.id());
        Sale sale = new Sale(booked.id(), payment, before == null ? transaction : before.consent());
        sales.put(sale.id(), sale);
        if (before == null) {
            payees.add(new Member(purchase.scheme(), purchase.shop()));
            for (Object party : List.of(purchase.shop(), new Owner(purchase.scheme(), payment.person()))) {
                salesByParty
                        .computeIfAbsent(party, any -> new ConcurrentLinkedDeque<>())
                        .addFirst(sale.id());
            }
        }
        if (payment.booking() == Booking.PAID) {
            boolean refund = before != null && before.payment().booking() == Booking.PAID;
            Amount units = refund ? payment.refunded().minus(before.payment().refunded()) : purchase.amount();
            post(
                    purchase.scheme(),
                    new JournalLine(
                            refund ? Posting.REFUNDED : Posting.PAID,
                            block.timestamp(),
                            block.height(),
                            units.units(),
                            payment.person(),
                            Optional.of(purchase.shop()),
                            transaction,
                            Optional.of(sale.consent())));
        }
    }

    private void post(Scheme scheme, JournalLine line) {
        if (line.units() != 0) {
            journals.computeIfAbsent(scheme, any -> new ConcurrentLinkedQueue<>())
                    .add(line);
        }
    }
}
