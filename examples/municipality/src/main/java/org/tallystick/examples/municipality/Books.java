package org.tallystick.examples.municipality;

import java.time.Duration;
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
import java.util.function.Function;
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

/**
 * Indexes of the ledger's events, rebuilt from the blocks at each start. They hold no personal data.
 *
 * <p>The thread that delivers blocks writes them, and any thread may read them.
 */
final class Books implements BlockListener {
    private static final Duration INDEXING_PATIENCE = Duration.ofSeconds(5);

    /** The total of a scheme to which a line of its journal adds. */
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

    /** A payment as it stands now. {@code consent} is the transaction that began it. */
    record Sale(PaymentId id, Payment payment, Hash consent) {}

    final Map<Scheme, Offer> offers = new ConcurrentSkipListMap<>(Comparator.comparing(Scheme::name));

    /** The grant of each right and its corrections, the newest first. */
    final Map<Owner, List<Granted>> grants = new ConcurrentHashMap<>();

    /** The limit of each phone, card and coupon of a right. Zero means blocked. */
    final Map<Owner, Map<AccountId, Amount>> cards = new ConcurrentHashMap<>();

    final Map<PaymentId, Sale> sales = new ConcurrentHashMap<>();

    /** The shops and families that have ever taken part in a payment as its payee. */
    final Set<Member> payees = ConcurrentHashMap.newKeySet();

    final Map<PayoutId, Payout> payouts = new ConcurrentHashMap<>();

    /** The entry of a bank statement that debited each payout. */
    final Map<PayoutId, Hash> debits = new ConcurrentHashMap<>();

    /** When a payout to a payee last came back. */
    final Map<Member, Instant> returns = new ConcurrentHashMap<>();

    /** When each payout period was closed. */
    final NavigableMap<Long, Instant> periods = new ConcurrentSkipListMap<>();

    /** The dossier of the family that has activated each phone. */
    final Map<AccountId, Hash> phones = new ConcurrentHashMap<>();

    /** The numbers of the orders to erase, the newest first. */
    final Deque<Long> erasures = new ConcurrentLinkedDeque<>();

    private final Map<Hash, Credential> credentials = new ConcurrentHashMap<>();
    private final Map<Object, Deque<PaymentId>> salesByParty = new ConcurrentHashMap<>();
    private final Map<Scheme, Queue<JournalLine>> journals = new ConcurrentHashMap<>();
    private final Map<ContractId, ContractCodec> contracts;
    private final Consumer<Event> dossiers;
    private long height; // guarded by this

    /** {@code dossiers} is told of the events that concern personal data. */
    Books(Ledger ledger, Consumer<Event> dossiers) {
        this.dossiers = dossiers;
        this.contracts = Stream.of(Booked.class, Filed.class, ErasureOrdered.class)
                .map(ledger.state()::codec)
                .collect(Collectors.toMap(ContractCodec::id, Function.identity()));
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

    /** Whether a right is not blocked and has something left. */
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

    /** Periods count from 1. */
    long openPeriod() {
        return periods.size() + 1L;
    }

    /** Waits until the block at a height is indexed; throws {@link LedgerBusyException} if that takes too long. */
    synchronized void await(long wanted) {
        long end = System.nanoTime() + INDEXING_PATIENCE.toNanos();
        try {
            while (height < wanted && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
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
            indexBooking(booked, block, transaction);
        } else if (event instanceof Granted grant) {
            indexGrant(grant, block, transaction);
        } else if (event instanceof CardSet card) {
            indexCard(card);
        } else if (event instanceof PaidOut paid) {
            indexPayout(paid, block.timestamp());
        } else if (event instanceof PeriodClosed closed) {
            periods.put(closed.period(), block.timestamp());
        } else if (event instanceof Described described) {
            offers.put(described.scheme(), described.offer());
            dossiers.accept(described);
        } else if (event instanceof CredentialSet set) {
            indexCredential(set);
            dossiers.accept(set);
        } else if (event instanceof ErasureOrdered ordered) {
            erasures.addFirst(ordered.order());
            dossiers.accept(ordered);
        } else if (event instanceof Filed) {
            dossiers.accept(event);
        }
    }

    /** The event has the new total of a right; the journal gets the difference. */
    private void indexGrant(Granted grant, FinalBlock block, Hash transaction) {
        Owner owner = grant.owner();
        List<Granted> earlier = grants.getOrDefault(owner, List.of());
        long unitsBefore = earlier.isEmpty() ? 0 : earlier.get(0).granted().units();
        long difference = grant.granted().units() - unitsBefore;
        grants.put(owner, Stream.concat(Stream.of(grant), earlier.stream()).toList());
        post(
                owner.scheme(),
                new JournalLine(
                        Posting.GRANTED,
                        block.timestamp(),
                        block.height(),
                        difference,
                        owner.person(),
                        Optional.empty(),
                        transaction,
                        Optional.empty()));
    }

    private void indexCard(CardSet set) {
        // A right is issued on a card that is named after the pseudonym. No key belongs to it.
        boolean isPlaceholder = set.card().hash().equals(set.owner().person());
        if (!isPlaceholder) {
            cards.computeIfAbsent(set.owner(), owner -> new ConcurrentHashMap<>())
                    .put(set.card(), set.upTo());
        }
    }

    private void indexPayout(PaidOut paid, Instant time) {
        payouts.put(paid.id(), paid.payout());
        if (paid.payout().settlement() == Settlement.RETURNED) {
            returns.put(paid.id().payee(), time);
        } else if (paid.payout().settlement() == Settlement.DEBITED) {
            debits.put(paid.id(), paid.payout().entry());
        }
    }

    private void indexCredential(CredentialSet set) {
        credential(set.id()).phone().ifPresent(phones::remove);
        credentials.put(set.id(), set.credential());
        set.credential().phone().ifPresent(phone -> phones.put(phone, set.id()));
    }

    /** A payment that is booked as paid for a second time has been refunded, in whole or in part. */
    private void indexBooking(Booked booked, FinalBlock block, Hash transaction) {
        Payment payment = booked.payment();
        Purchase purchase = payment.purchase();
        Sale before = sales.get(booked.id());
        Sale sale = new Sale(booked.id(), payment, before == null ? transaction : before.consent());
        sales.put(sale.id(), sale);
        if (before == null) {
            payees.add(new Member(purchase.scheme(), purchase.shop()));
            for (Object party : List.of(purchase.shop(), new Owner(purchase.scheme(), payment.person()))) {
                salesByParty
                        .computeIfAbsent(party, absent -> new ConcurrentLinkedDeque<>())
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
            journals.computeIfAbsent(scheme, absent -> new ConcurrentLinkedQueue<>())
                    .add(line);
        }
    }
}
