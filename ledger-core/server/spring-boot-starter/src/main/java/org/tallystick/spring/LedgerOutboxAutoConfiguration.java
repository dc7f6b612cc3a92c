package org.tallystick.spring;

import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.modulith.events.core.EventPublicationRepository;
import org.springframework.transaction.event.TransactionalApplicationListenerAdapter;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerClient;

/** Provides the {@link LedgerOutbox} if the application has a store for Spring Modulith's event publications. */
@AutoConfiguration(
        after = {LedgerAutoConfiguration.class, RemoteLedgerAutoConfiguration.class},
        afterName = "org.springframework.modulith.events.config.EventPublicationAutoConfiguration")
@ConditionalOnClass(EventPublicationRepository.class)
@ConditionalOnBean({EventPublicationRepository.class, AccountClient.class})
@ConditionalOnSingleCandidate(LedgerClient.class)
@Import(LedgerOutboxAutoConfiguration.IgnoredResubmissions.class)
final class LedgerOutboxAutoConfiguration {
    /** The account is resolved on first use, since an application that only reads has no key. */
    @Bean
    ModulithOutbox ledgerOutbox(
            LedgerClient ledger,
            ObjectProvider<AccountClient> account,
            EventPublicationRepository repository,
            ObjectProvider<TransactionOperations> transactions,
            ApplicationEventPublisher publisher,
            Optional<CallObservations> observations,
            BeanFactory beans) {
        OutboxTable table = new OutboxTable(repository);
        boolean hasJdbc = ClassUtils.isPresent(
                "org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader());
        return new ModulithOutbox(
                ledger,
                SingletonSupplier.of(account::getObject),
                table,
                hasJdbc ? JdbcCommitBarrier.of(beans, table::touch) : () -> CommitBarrier.REACHED,
                transactions.getIfUnique(TransactionOperations::withoutTransaction),
                publisher,
                () -> observations.map(CallObservations::inCurrentScope).orElse(Runnable::run));
    }

    /** The outbox retries its own rows. Without this listener, Modulith would log an error for each that the application resubmits. */
    static final class IgnoredResubmissions
            extends TransactionalApplicationListenerAdapter<PayloadApplicationEvent<OutboxEntry>> {
        IgnoredResubmissions() {
            super(event -> {});
            setListenerId(OutboxTable.LISTENER_ID);
        }
    }
}
