package com.winemall.order.settings;

import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.topic.Topics;
import com.winemall.settings.sections.Section;
import com.winemall.settings.sections.SectionBuilder;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.starter.settings.SettingsReadModel;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Numbers the versions of the settings, and sends them to all services.
@Component
class SettingsPublisher {

    private static final Logger log = LoggerFactory.getLogger(SettingsPublisher.class);
    private static final JsonMapper JSON = JsonMapper.shared();
    static final String NOTHING_SAVED = "{\"version\":0}";
    private volatile @Nullable Instant handledDataLoss;

    private final SettingsReadModel readModel;
    private final SettingsHistoryRepository history;
    private final DataLossService dataLosses;
    private final Outbox outbox;
    private final TransactionOperations transaction;
    private final Clock clock;

    SettingsPublisher(
            SettingsReadModel readModel,
            SettingsHistoryRepository history,
            DataLossService dataLosses,
            Outbox outbox,
            TransactionOperations transaction,
            Clock clock) {
        this.readModel = readModel;
        this.history = history;
        this.dataLosses = dataLosses;
        this.outbox = outbox;
        this.transaction = transaction;
        this.clock = clock;
    }

    void publish(SettingsChanged message) {
        outbox.add(Outgoing.to(Topics.ORDER_SETTINGS, "settings/" + message.version(), message));
    }

    /// A version is at least the time in milliseconds. A counter would be rolled back by a data
    /// loss, and the read models would ignore the versions that it gave a second time.
    long versionAfter(long stored) {
        return Math.max(clock.millis(), Math.max(stored, readModel.get().version()) + 1);
    }

    static String withSection(String stored, long version, SectionName name, Section section) {
        var document = withVersion(stored, version);
        document.set(name.field, JSON.valueToTree(section));
        return JSON.writeValueAsString(document);
    }

    private static ObjectNode withVersion(String stored, long version) {
        return ((ObjectNode) JSON.readTree(stored)).put("version", version);
    }

    /// The read models may have a change that this database has lost. The stored settings therefore
    /// get a new version, which puts them in force everywhere. The lost change may have replaced
    /// the bank account, so that is suspended.
    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void republishAfterDataLoss() {
        var loss = dataLosses.lastNoticedAt().orElse(null);
        if (loss != null && !loss.equals(handledDataLoss)) {
            transaction.executeWithoutResult(_ -> republishIfOlderThan(loss));
            handledDataLoss = loss;
        }
    }

    private void republishIfOlderThan(Instant loss) {
        history.lock();
        var stored = readModel.stored().orElse(NOTHING_SAVED);
        long lostAtMost = Math.max(loss.toEpochMilli(), readModel.get().version());
        if (readModel.read(stored).version() < lostAtMost) {
            long version = versionAfter(lostAtMost);
            var methods = readModel.read(stored).paymentMethods();
            boolean suspends = methods.payableAccount() != null;
            var document =
                    suspends
                            ? withSection(
                                    stored,
                                    version,
                                    SectionName.PAYMENT_METHODS,
                                    SectionBuilder.from(methods)
                                            .set("accountSuspended", true)
                                            .build())
                            : JSON.writeValueAsString(withVersion(stored, version));
            readModel.store(document);
            var message = SettingsChanged.of(version, document);
            publish(suspends ? message.withBankAccountSuspendedAt(loss) : message);
            log.atInfo()
                    .addKeyValue("version", version)
                    .log("shop settings republished after a data loss");
        }
    }

    /// Sends the settings again for services that have missed them: a new one, one with a restored
    /// database, one that was down for longer than Kafka keeps messages, or all of them if Kafka
    /// has lost the last change.
    @EventListener(ApplicationReadyEvent.class)
    @Scheduled(fixedDelay = 15, initialDelay = 15, timeUnit = TimeUnit.MINUTES)
    void republish() {
        transaction.executeWithoutResult(_ ->
                readModel
                        .stored()
                        .ifPresent(it ->
                                publish(SettingsChanged.of(readModel.read(it).version(), it))));
    }
}
