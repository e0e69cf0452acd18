package com.winemall.order.settings;

import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.order.SettingsChanged.NewBankAccount;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.sections.Section;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StepUpRequiredException;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Saves one section: the new document, its entry in the history and its messages share one commit.
@Component
class SaveSettingsHandler {

    private static final Logger log = LoggerFactory.getLogger(SaveSettingsHandler.class);

    private final SettingsReadModel readModel;
    private final SettingsHistoryRepository history;
    private final SettingsRules rules;
    private final SettingsPublisher publisher;
    private final SettingsOrderNotifier notifier;
    private final TransactionOperations transaction;
    private final Clock clock;

    SaveSettingsHandler(
            SettingsReadModel readModel,
            SettingsHistoryRepository history,
            SettingsRules rules,
            SettingsPublisher publisher,
            SettingsOrderNotifier notifier,
            TransactionOperations transaction,
            Clock clock) {
        this.readModel = readModel;
        this.history = history;
        this.rules = rules;
        this.publisher = publisher;
        this.notifier = notifier;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Saving the values that are already saved changes nothing, so a request can be retried.
    ///
    /// @param basedOn the version of the settings that the editor has seen
    /// @param edit the function that derives the new section from the latest settings
    /// @throws ProblemException if the section was changed after `basedOn`, or breaks a rule, or
    ///   has a new or newly confirmed bank account and the editor has not just logged in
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
        var stored = readModel.stored().orElse(SettingsPublisher.NOTHING_SAVED);
        var before = readModel.read(stored);
        long version = publisher.versionAfter(before.version());
        var document = SettingsPublisher.withSection(stored, version, name, edit.apply(before));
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
        var account = after.paymentMethods().payableAccount();
        if (account != null && !account.equals(before.paymentMethods().payableAccount())) {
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
            if (!account.equals(before.paymentMethods().account())) {
                notifier.notifyOfBankAccountChange(
                        new TransferAccount(account.bank(), account.number(), account.holder()));
            }
        }

        readModel.store(document);
        history.add(
                version, name, name.valueIn(before), name.valueIn(after), editor, clock.instant());
        publisher.publish(message);
        notifier.notifyOfMovedStores(
                after.pickup().storesMovedSince(before.pickup(), after.offeredLanguages()));
        log.atInfo()
                .addKeyValue("callerId", editor.id())
                .addKeyValue("section", name)
                .addKeyValue("version", version)
                .log("shop settings changed");
    }
}
