package org.tallystick.projection;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** A contract for the tests of lists, gateway and page, with names that SQL reserves and queries that misbehave. */
public class Grants extends RecordContract {
    public enum Purpose {
        @Label(in = "nl", value = "sport")
        @Label(in = "en", value = "sports")
        SPORT,
        @Label(in = "en", value = "school")
        SCHOOL
    }

    @Label(in = "en", value = "Grant {amount} to {to} for {purpose}.")
    @Label(in = "nl", value = "Ken {amount} toe aan {to} voor {purpose}.")
    public record Give(
            long order,
            @Label(in = "nl", value = "Aan") AccountId to,

            @Label(in = "nl", value = "Bedrag") @Unit("EUR/100")
            Amount amount,

            Purpose purpose,
            @Published @MaxBytes(3000) String note,
            Optional<Instant> end,
            @MaxItems(3) List<Integer> ages)
            implements Call<Long> {}

    public record Withdraw(long order) implements Call<Void> {}

    public record Consent(long number, Instant validUntil, Optional<AccountId> submitter)
            implements org.tallystick.contract.Statement {}

    public record Agree(Signed<Consent> consent) implements Call<Long> {}

    @Personal("benefits")
    public record Bill(String name, Blob scan) {}

    public record Prove(Attachment<Bill> bill) implements Call<Hash> {}

    public record Find(long order) implements Query<Optional<Give>> {}

    public record WhoAsks() implements Query<Optional<AccountId>> {}

    public record Endless() implements Query<Long> {}

    @Label(in = "en", value = "{sender} granted {amount} to {to}: {note}")
    @Label(in = "nl", value = "{sender} kende {amount} toe aan {to}: {note}")
    public record Given(
            AccountId to,
            @Unit("EUR/100") Amount amount,
            @MaxBytes(3000) String note) implements Event {}

    @Label(in = "en", value = "There is no grant {order}.")
    @Label(in = "nl", value = "Er is geen toekenning {order}.")
    public record NoGrant(long order) implements Reason {}

    public Grants() {
        super("grants", 1);
        StateMap<Long, Give> given = table("given", Long.class, Give.class);
        call(Give.class, (give, context) -> {
            given.put(context, give.order(), give);
            context.emit(new Given(give.to(), give.amount(), give.note()));
            return give.order();
        });
        act(Withdraw.class, (withdraw, context) -> {
            require(given.get(context, withdraw.order()).isPresent(), new NoGrant(withdraw.order()));
            given.remove(context, withdraw.order());
        });
        call(Agree.class, (agree, context) -> context.accept(agree.consent()).number());
        call(Prove.class, (prove, context) -> prove.bill().commitment());
        query(Find.class, (find, state) -> given.get(state, find.order()));
        query(WhoAsks.class, (who, state) -> state.reader());
        query(Endless.class, (endless, state) -> {
            long found = 0;
            for (long order = 0; order < Long.MAX_VALUE; order++) {
                found += given.get(state, order).isPresent() ? 1 : 0;
            }
            return found;
        });
    }
}
