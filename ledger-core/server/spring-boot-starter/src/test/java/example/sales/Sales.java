package example.sales;

import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.tallystick.spring.LedgerOutbox;

/** The service that the guide shows. */
@Service
public class Sales {
    private final JdbcTemplate sql;
    private final LedgerOutbox outbox;

    Sales(JdbcTemplate sql, LedgerOutbox outbox) {
        this.sql = sql;
        this.outbox = outbox;
    }

    @Transactional
    public void sell(long id, long cents) {
        sql.update("insert into sale (id, cents) values (?, ?)", id, cents);
        outbox.call("sale-" + id, new Till.Sell(id, cents));
    }

    @EventListener
    void flag(LedgerOutbox.Reverted reverted) {
        sql.update("update sale set problem = ? where 'sale-' || id = ?", reverted.code(), reverted.idempotencyKey());
    }
}
