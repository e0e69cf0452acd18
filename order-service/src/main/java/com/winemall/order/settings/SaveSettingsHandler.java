package com.winemall.order.settings;

import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.order.SettingsChanged.NewBankAccount;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderRepository;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.settings.PickupOffer.PickupStore;
import com.winemall.settings.Section;
import com.winemall.settings.ShopSettings;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StepUpRequiredException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

/// Saves one section: the new document, its entry in the history and its messages share one commit.
@Component
class SaveSettingsHandler {

    private static final Logger log = LoggerFactory.getLogger(SaveSettingsHandler.class);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String NOTHING_SAVED = "{\"version\":0}";

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final DataLossService dataLosses;
    private final SettingsReadModel readModel;
    private final SettingsHistoryRepository history;
    private final SettingsRules rules;
    private final Outbox outbox;
    private final TransactionOperations transaction;
    private final Clock clock;
    private volatile @Nullable Instant handledDataLoss;

    SaveSettingsHandler(
            OrderRepository orders,
            OrderChangeService orderChanges,
            DataLossService dataLosses,
            SettingsReadModel readModel,
            SettingsHistoryRepository history,
            SettingsRules rules,
            Outbox outbox,
            TransactionOperations transaction,
            Clock clock) {
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.dataLosses = dataLosses;
        this.readModel = readModel;
        this.history = history;
        this.rules = rules;
        this.outbox = outbox;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Saving the values that are already saved changes nothing, so a request can be retried.
    ///
    /// @param basedOn the version of the settings that the editor has seen
    /// @param edit the function that derives the new section from the latest settings
    /// @throws ProblemException if the section was changed after `basedOn`, or breaks a rule, or
    ///   has a new bank account and the editor has not just logged in
    void handle(
            Caller editor, long basedOn, SectionName name, Function<ShopSettings, Section> edit) {
        transaction.executeWithoutResult(_ -> save(editor, basedOn, name, edit));
        readModel.refresh();
    }

    /// Saves all of these sections, or none.
    void handleAll(
            Caller editor, long basedOn, Map<SectionName, Function<ShopSettings, Section>> edits) {
        transaction.executeWithoutResult(
                _ -> edits.forEach((name, edit) -> save(editor, basedOn, name, edit)));
        readModel.refresh();
    }

    private void save(
            Caller editor, long basedOn, SectionName name, Function<ShopSettings, Section> edit) {
        history.lock();
        var stored = readModel.stored().orElse(NOTHING_SAVED);
        var before = readModel.read(stored);
        long version = versionAfter(before.version());
        var document = withSection(stored, version, name, edit.apply(before));
        var after = readModel.read(document);

        var last =
                history.lastChanges().stream()
                        .filter(it -> it.section() == name)
                        .findAny()
                        .orElse(null);
        if (last != null && Objects.equals(name.valueIn(before), name.valueIn(after))) {
            return;
        }
        if (last != null && last.version() > basedOn) {
            throw new ProblemException(
                    SettingsProblem.SETTINGS_CHANGED,
                    "Reload the settings, and reapply your change if it is still needed",
                    Map.of("changedByName", last.changedByName()));
        }
        rules.check(name, before, after);
        var message = SettingsChanged.of(version, document);
        var account = after.paymentMethods().account();
        if (account != null && !account.equals(before.paymentMethods().account())) {
            var now = clock.instant();
            StepUpRequiredException.check(now);
            message =
                    message.with(
                            new NewBankAccount(
                                    account.bank(),
                                    account.number(),
                                    account.holder(),
                                    editor.name(),
                                    now));
            notifyOfBankAccountChange(
                    new TransferAccount(account.bank(), account.number(), account.holder()));
        }

        readModel.store(document);
        history.add(
                version, name, name.valueIn(before), name.valueIn(after), editor, clock.instant());
        publish(message);
        notifyOfMovedStores(
                after.pickup().storesMovedSince(before.pickup(), after.offeredLanguages()));
        log.atInfo()
                .addKeyValue("callerId", editor.id())
                .addKeyValue("section", name)
                .addKeyValue("version", version)
                .log("shop settings changed");
    }

    private void notifyOfBankAccountChange(TransferAccount account) {
        orderChanges.changeAll(
                orders.awaitingTransfer(),
                batch -> batch.all().forEach(it -> it.paymentRequest().accountChanged(account)));
    }

    private void notifyOfMovedStores(List<PickupStore> moved) {
        var waiting =
                orders.awaitingPickupIn(moved.stream().map(it -> new StoreId(it.id())).toList());
        if (!waiting.isEmpty()) {
            orderChanges.changeAll(
                    waiting,
                    batch -> batch.all().forEach(it -> moved.forEach(it.pickup()::storeRelocated)));
        }
    }

    /// A version is at least the time in milliseconds. A counter would be rolled back by a data
    /// loss, and the read models would ignore the versions that it gave a second time.
    private long versionAfter(long stored) {
        return Math.max(clock.millis(), Math.max(stored, readModel.get().version()) + 1);
    }

    /// The read models may have a change that this database has lost. The stored settings therefore
    /// get a new version, which puts them in force everywhere.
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
            var document = JSON.writeValueAsString(withVersion(stored, version));
            readModel.store(document);
            publish(SettingsChanged.of(version, document));
            log.atInfo()
                    .addKeyValue("version", version)
                    .log("shop settings republished after a data loss");
        }
    }

    private static ObjectNode withVersion(String stored, long version) {
        return ((ObjectNode) JSON.readTree(stored)).put("version", version);
    }

    private static String withSection(
            String stored, long version, SectionName name, Section section) {
        var document = withVersion(stored, version);
        document.set(name.field, JSON.valueToTree(section));
        return JSON.writeValueAsString(document);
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

    private void publish(SettingsChanged message) {
        outbox.add(Outgoing.to(Topics.ORDER_SETTINGS, "settings/" + message.version(), message));
    }
}
