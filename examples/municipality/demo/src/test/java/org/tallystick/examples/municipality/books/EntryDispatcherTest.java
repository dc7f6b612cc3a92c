package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.books.SampleParcels.key;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.books.FinanceLinkException.Kind;
import org.tallystick.examples.municipality.demo.FakeBookkeeper;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.FailureMode;
import org.tallystick.examples.municipality.demo.FakeFinanceServer;

/** Tests delivery to the fake financial system over a socket. The test plays the role of the ledger. */
class EntryDispatcherTest implements EntryDispatcher.Source, EntryDispatcher.ProgressLog {
    private final List<Long> setAside = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private LinkBackoff backoff;
    private FakeFinanceServer finance;
    private FakeBookkeeper books;
    private FinanceLink link;
    private EntryDispatcher courier;
    private long handled;
    private long unreadable;

    @Override
    public long last() {
        return 3;
    }

    @Override
    public long handled() {
        return handled;
    }

    @Override
    public OutgoingEntry parcel(long number) {
        if (number == unreadable) {
            throw new IllegalStateException("its dossier is away");
        }
        return SampleParcels.numbered(number);
    }

    @Override
    public void note(long number, boolean isSetAside) {
        handled = number;
        if (isSetAside) {
            setAside.add(number);
        }
    }

    @BeforeEach
    void start() throws IOException {
        finance = new FakeFinanceServer(0);
        books = finance.of("town");
        link = new HttpFinanceLink(
                finance.addressOf("town"), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));
        restart();
    }

    private void restart() {
        backoff = new LinkBackoff(() -> now);
        courier = new EntryDispatcher(this, link, backoff);
    }

    @AfterEach
    void stop() {
        finance.close();
    }

    private void turnLater() {
        now = now.plus(LinkBackoff.MAX_DELAY);
        courier.deliverPending(this);
    }

    private void assertBooked(long... numbers) {
        assertThat(books.bookings())
                .map(booking -> booking.text("key"))
                .containsExactlyElementsOf(
                        Arrays.stream(numbers).mapToObj(SampleParcels::key).toList());
        assertThat(books.receivedTwice()).isZero();
    }

    @Test
    void entriesWaitWhileTheSystemIsAwayAndThenArriveInOrder() {
        books.setFailureMode(FailureMode.UNAVAILABLE);
        courier.deliverPending(this);
        assertThat(backoff.streak().orElseThrow().fault().status()).isEqualTo(503);
        books.setFailureMode(FailureMode.HEALTHY);
        courier.deliverPending(this);
        assertBooked();

        turnLater();
        assertBooked(1, 2, 3);
        assertThat(handled).isEqualTo(3);
        assertThat(backoff.streak()).isEmpty();
    }

    @Test
    void aLostResponseCausesNoDuplicate() {
        books.setFailureMode(FailureMode.DROPS_RESPONSES);
        for (long turn = 0; turn <= 3; turn++) {
            turnLater();
            assertThat(handled).isEqualTo(turn);
        }
        assertBooked(1, 2, 3);
    }

    @Test
    void aCrashBetweenDeliveryAndNoteCausesNoSecondCopy() {
        assertThatThrownBy(() -> courier.deliverPending((number, isSetAside) -> {
                    throw new IllegalStateException("crash");
                }))
                .hasMessage("crash");
        restart();
        courier.deliverPending(this);
        assertBooked(1, 2, 3);
        assertThat(handled).isEqualTo(3);
    }

    @Test
    void anEntryThatIsRejectedIsQuarantinedAndCanBeOfferedAgain() throws FinanceLinkException {
        books.setClosed(2002, true);
        turnLater();
        turnLater();
        assertBooked(1, 3);
        assertThat(setAside).containsExactly(2L);
        assertThat(courier.reasonFor(2)).isEqualTo("Het boekjaar is afgesloten");

        assertThat(courier.offer(2)).isFalse();
        books.setClosed(2002, false);
        assertThat(courier.offer(2)).isTrue();
        assertThat(courier.offer(2)).isTrue();
        assertBooked(1, 3, 2);
    }

    @Test
    void anEntryThatCannotBePutTogetherIsNamedAndNeverSkipped() {
        unreadable = 2;
        turnLater();
        assertThat(handled).isEqualTo(1);
        assertThat(backoff.streak().orElseThrow().fault().kind()).isEqualTo(Kind.NOT_READY);
        unreadable = 0;
        turnLater();
        assertBooked(1, 2, 3);
    }

    @Test
    void theFakeSystemCountsADuplicate() throws Exception {
        courier.deliverPending(this);
        byte[] body = LinkJson.write(Map.of("entry", parcel(1).entry()));
        URLConnection connection =
                finance.addressOf("town").resolve("entries").toURL().openConnection();
        connection.setDoOutput(true);
        connection.getOutputStream().write(body);
        try (InputStream answer = connection.getInputStream()) {
            assertThat(answer).asString(StandardCharsets.UTF_8).contains(key(1));
        }
        assertThat(finance.receivedTwice()).isEqualTo(1);
        assertThat(books.bookings()).hasSize(3);
    }
}
