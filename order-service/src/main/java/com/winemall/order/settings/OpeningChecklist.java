package com.winemall.order.settings;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.payments.PaymentRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.settings.SettingsHistoryRepository.SettingsChange;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.language.Languages;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.starter.web.ProblemException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Finds the [OpeningGap]s of this shop. Nothing is ticked off and stored: each gap follows from
/// the settings and the orders as they are now.
@Component
class OpeningChecklist {

    private final PaymentProvider provider;
    private final SettingsHistoryRepository history;
    private final OrderRepository orders;
    private final PaymentRepository payments;
    private final BackupClient backups;
    private final TrialMode trial;

    OpeningChecklist(
            PaymentProvider provider,
            SettingsHistoryRepository history,
            OrderRepository orders,
            PaymentRepository payments,
            BackupClient backups,
            TrialMode trial) {
        this.provider = provider;
        this.history = history;
        this.orders = orders;
        this.payments = payments;
        this.backups = backups;
        this.trial = trial;
    }

    Checklist of(ShopSettings shop) {
        return new Checklist(
                shop,
                List.copyOf(gaps(shop)),
                shop.merchant().missing(shop.law()),
                shop.notices().missingUnder(shop.law()),
                shop.law().withdrawalDaysMin(),
                Languages.ofCountry(shop.region().country()).code(),
                orders.newest().map(this::trialOrder).orElse(null),
                invoicing(shop));
    }

    private InvoicingStatus invoicing(ShopSettings shop) {
        return InvoicingStatus.of(
                shop,
                history.lastChanges().stream()
                        .anyMatch(it -> it.section() == SectionName.INVOICES));
    }

    /// Only the first opening needs the checklist.
    ///
    /// @param shop the settings before the opening
    /// @throws ProblemException `CHECKLIST_INCOMPLETE`
    void requireComplete(ShopSettings shop) {
        var gaps = hasBeenOpen(shop) ? Set.of() : gaps(shop);
        if (!gaps.isEmpty()) {
            throw new ProblemException(
                    SettingsProblem.CHECKLIST_INCOMPLETE,
                    "Complete the checklist in the console first",
                    Map.of("gaps", gaps));
        }
    }

    /// A shop that has been open has made its decisions, if only in its properties.
    private Set<OpeningGap> gaps(ShopSettings shop) {
        boolean hasBeenOpen = hasBeenOpen(shop);
        Set<SectionName> decided =
                hasBeenOpen
                        ? EnumSet.allOf(SectionName.class)
                        : history.lastChanges().stream()
                                .map(SettingsChange::section)
                                .collect(Collectors.toSet());
        return OpeningGap.in(
                shop,
                decided,
                canAllPay(shop),
                payments.anyCaptured(trial.trial()),
                !hasBeenOpen && backups.lacksOffSiteCopy());
    }

    /// Returns whether a customer who is in no group has a payment method.
    boolean canAllPay(ShopSettings shop) {
        return !shop.paymentMethodsFor(Set.of(), List.of(), provider.isConfigured()).isEmpty();
    }

    private boolean hasBeenOpen(ShopSettings shop) {
        return shop.opening().open() || history.wasOpenBefore();
    }

    private TrialOrder trialOrder(Order order) {
        boolean hasFailed =
                payments.find(order.id())
                        .filter(it -> it.status() == PaymentStatus.FAILED)
                        .isPresent();
        return new TrialOrder(order.id(), order.status(), hasFailed);
    }

    /// The shop's launch checklist.
    ///
    /// @param settings the current shop settings
    /// @param gaps the setup steps that are still incomplete
    /// @param missingParticulars the legally required business details that are missing, by field
    ///   name
    /// @param missingNotices the prescribed notices whose official text or artwork is missing
    /// @param withdrawalDaysMin the statutory minimum return period, in days
    /// @param countryLanguage the code of the language that is suggested for the shop's country
    /// @param trialOrder the most recent order, if any
    /// @param invoicing the invoicing status. `UNDECIDED` means that invoices are usual in the
    ///   shop's country and the merchant has not saved a choice. `SIREN_MISSING` means that a
    ///   French shop issues invoices without its SIREN
    record Checklist(
            ShopSettings settings,
            List<OpeningGap> gaps,
            List<String> missingParticulars,
            List<PrescribedNotice> missingNotices,
            int withdrawalDaysMin,
            String countryLanguage,
            @Nullable TrialOrder trialOrder,
            InvoicingStatus invoicing) {}

    /// The test order on the launch checklist.
    ///
    /// @param id the order ID
    /// @param status the order status
    /// @param paymentFailed whether the last payment attempt failed
    record TrialOrder(OrderId id, OrderStatus status, boolean paymentFailed) {}
}
