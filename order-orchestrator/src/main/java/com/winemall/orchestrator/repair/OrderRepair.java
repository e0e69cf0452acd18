package com.winemall.orchestrator.repair;

import com.winemall.audit.RepairKind;
import com.winemall.audit.order.OrderRepairApi.OrderAndMoney;
import com.winemall.audit.order.OrderSnapshot;
import com.winemall.audit.order.OrderSnapshot.KeepOption;
import com.winemall.audit.order.RestoreStock;
import com.winemall.audit.repair.Repair;
import com.winemall.audit.repair.RepairService;
import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaRepairHandler;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.ServiceClientFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reconciles an order across services after any of them has lost a transaction. Either repair
/// resolves all of the order's findings:
///
/// - **Keep** it, if the provider has the payment. Stock, coupon and saga are rolled forward.
/// - **End** it, unless it has been shipped or picked up. Every step is compensated.
@Component
class OrderRepair implements Repair {

    private final CurrentSettings currentSettings;
    private final ServiceClientFactory clients;
    private final SagaRepairHandler sagas;
    private final LostSagaDetector lostSagas;
    private final Clock clock;

    OrderRepair(
            CurrentSettings currentSettings,
            ServiceClientFactory clients,
            SagaRepairHandler sagas,
            LostSagaDetector lostSagas,
            Clock clock) {
        this.currentSettings = currentSettings;
        this.clients = clients;
        this.sagas = sagas;
        this.lostSagas = lostSagas;
        this.clock = clock;
    }

    @Override
    public RepairKind kind() {
        return RepairKind.SETTLE_ORDER;
    }

    @Override
    public List<Plan> plans(Request request) {
        var id = new OrderId(request.subject());
        var planner =
                new Planner(new Participants(clients, request.authorization()), request.operator());
        var found = planner.participants.find(id);
        return Stream.of(
                        Optional.ofNullable(found.order()).flatMap(planner::keepPlan),
                        planner.endPlan(id, found, RepairTexts.apology(currentSettings.get())))
                .flatMap(Optional::stream)
                .toList();
    }

    /// The plans for one operator's request.
    private final class Planner {

        private final Participants participants;
        private final String operator;

        Planner(Participants participants, String operator) {
            this.participants = participants;
            this.operator = operator;
        }

        Optional<Plan> keepPlan(OrderSnapshot order) {
            if (order.keepOption() == KeepOption.NOT_POSSIBLE) {
                return Optional.empty();
            }
            Set<OrderId> displaced = new LinkedHashSet<>();
            var stock = previewStock(order, displaced);
            boolean isRefundPlausible =
                    order.keepOption() == KeepOption.RECORD_REFUND
                            && (order.hasLeft() || !isEverything(order, stock.alreadyReturned()));
            if (!stock.missing().isEmpty()
                    || (!stock.alreadyReturned().isEmpty() && !isRefundPlausible)) {
                return Optional.empty();
            }
            List<RepairStep> steps = new ArrayList<>();
            displaced.forEach(it ->
                    steps.add(
                            RepairTexts.displaced(it)
                                    .withAmount(participants.find(it).atProvider())));
            steps.addAll(stepsToKeep(order, stock));
            if (steps.isEmpty()) {
                return Optional.empty();
            }
            Runnable action = () -> keep(order, List.copyOf(displaced));
            return Optional.of(
                    displaced.isEmpty()
                            ? new Plan("KEEP_ORDER", RepairTexts.KEEP, steps, action)
                            : new Plan(
                                    "REFUND_LATER_BUYER",
                                    RepairTexts.KEEP_INSTEAD_OF_LATER,
                                    steps,
                                    action));
        }

        /// While units are missing, adds the last buyer who came later and has not got the wine
        /// yet.
        private RestoreStock.Outcome previewStock(OrderSnapshot order, Set<OrderId> displaced) {
            var stock = participants.restoreStock(order, List.of(), true);
            for (var wine : stock.missing().stream().map(OrderLine::productId).toList()) {
                for (var buyer : participants.buyers(wine, order.sales().get(wine.value()))) {
                    if (stock.missing().stream().anyMatch(it -> it.productId().equals(wine))
                            && canBeDisplaced(participants.find(buyer).order(), order)) {
                        displaced.add(buyer);
                        stock = participants.restoreStock(order, List.copyOf(displaced), true);
                    }
                }
            }
            return stock;
        }

        private List<RepairStep> stepsToKeep(OrderSnapshot order, RestoreStock.Outcome stock) {
            List<RepairStep> steps = new ArrayList<>();
            if (!stock.sold().isEmpty()) {
                steps.add(RepairTexts.sold(order, stock.sold()));
            }
            if (!stock.reclaimed().isEmpty()) {
                steps.add(RepairTexts.restocked(order, stock.reclaimed()));
            }
            if (participants.restoreRedemption(order, true)) {
                steps.add(RepairTexts.COUPON_USED);
            }
            if (!isSagaPaid(order)) {
                steps.add(RepairTexts.SAGA_PAID);
            }
            if (order.keepOption() == KeepOption.ACCEPT_PAYMENT) {
                steps.add(RepairTexts.PAYMENT_ACCEPTED);
            } else if (order.keepOption() == KeepOption.RECORD_REFUND) {
                steps.add(RepairTexts.REFUND_RECORDED.withAmount(order.unrecordedRefund()));
                steps.add(
                        stock.alreadyReturned().isEmpty()
                                ? RepairTexts.REFUND_KEEPS_BOTTLES
                                : RepairTexts.refunded(order, stock.alreadyReturned()));
            }
            return steps;
        }

        /// The stock comes first, because restoring it can still fail. If a later call fails, the
        /// audit finds what is left to do.
        private void keep(OrderSnapshot order, List<OrderId> displaced) {
            var stock = participants.restoreStock(order, displaced, false);
            if (!stock.missing().isEmpty()) {
                throw RepairService.outdated();
            }
            for (var later : displaced) {
                endPlan(
                                later,
                                participants.find(later),
                                RepairTexts.apologyToLaterBuyer(currentSettings.get()))
                        .ifPresent(plan -> plan.action().run());
            }
            participants.restoreRedemption(order, false);
            if (!isSagaPaid(order)) {
                sagas.markPaid(
                        withWholeLines(order.placed()),
                        order.pricedLines(),
                        order.discount(),
                        order.sagaVersion(),
                        operator);
            }
            participants.keepOrder(order.id(), stock);
        }

        private boolean isSagaPaid(OrderSnapshot order) {
            return sagas.find(order.id())
                    .filter(it -> it.state() == SagaState.ORDER_PAID)
                    .isPresent();
        }

        Optional<Plan> endPlan(OrderId id, OrderAndMoney found, String message) {
            var order = found.order();
            if (order != null && order.hasLeft()) {
                return Optional.empty();
            }
            var money =
                    found.atProvider() == 0
                            ? RepairTexts.NO_MONEY
                            : RepairTexts.MONEY_RETURNED.withAmount(found.atProvider());
            var placed = order == null ? placementOfLost(id) : withWholeLines(order.placed());
            if (placed == null) {
                return found.atProvider() == 0
                        ? Optional.empty()
                        : planToEnd(
                                List.of(money, RepairTexts.CUSTOMER_UNKNOWN),
                                () -> participants.endOrder(id, null, List.of(), message));
            }
            List<RepairStep> steps = new ArrayList<>();
            if (order == null || order.reason() == null) {
                steps.add(order == null ? RepairTexts.RECREATED : RepairTexts.CANCELLED);
            }
            steps.add(money);
            steps.add(RepairTexts.COMPENSATED);
            return planToEnd(steps, () -> end(placed, order, message));
        }

        private void end(OrderPlaced placed, @Nullable OrderSnapshot order, String message) {
            var endedBy = order == null ? null : order.reason();
            var cancellation =
                    Cancellation.of(
                                    Objects.requireNonNullElse(endedBy, CancelReason.OPERATOR),
                                    null,
                                    endedBy == null ? message : null,
                                    clock.instant())
                            .withWrittenOff(order == null ? null : order.writtenOff());
            sagas.cancelPaused(
                    placed, cancellation, order == null ? 0 : order.sagaVersion(), operator);
            participants.endOrder(placed.orderId(), placed.customerId(), placed.lines(), message);
            sagas.compensate(placed.orderId(), operator);
        }

        /// Finds out what was ordered: from the saga, from Kafka, or from the other services.
        ///
        /// @return null if the customer is not known anywhere
        private @Nullable OrderPlaced placementOfLost(OrderId id) {
            var placement = sagas.find(id).map(Saga::order).or(() -> lostSagas.placementOf(id));
            if (placement.isPresent()) {
                return placement.get();
            }
            var trace = participants.trace(id);
            var customer = trace.customerId();
            var coupon = trace.promoCode();
            var now = clock.instant();
            return customer == null
                    ? null
                    : new OrderPlaced(
                            id,
                            1,
                            customer,
                            trace.lines(),
                            coupon == null ? null : new PromoCode(coupon),
                            null,
                            WhenOutOfStock.CANCEL,
                            null,
                            Duration.ZERO,
                            Duration.ZERO,
                            now,
                            now,
                            null,
                            "UTC",
                            null,
                            null,
                            null,
                            null);
        }
    }

    private static Optional<Plan> planToEnd(List<RepairStep> steps, Runnable action) {
        return Optional.of(new Plan("END_ORDER", RepairTexts.END, steps, action));
    }

    private static boolean canBeDisplaced(@Nullable OrderSnapshot buyer, OrderSnapshot to) {
        return buyer != null
                && !buyer.hasLeft()
                && buyer.placed().placedAt().isAfter(to.placed().placedAt());
    }

    private static boolean isEverything(OrderSnapshot order, List<OrderLine> units) {
        return units.stream().mapToInt(OrderLine::quantity).sum()
                == order.unitsLeft().stream().mapToInt(AdjustedLine::quantity).sum();
    }

    /// A compensation has to name each wine with a positive quantity, even one that was taken out
    /// of the order. What it releases depends on the holds, and not on that quantity.
    private static OrderPlaced withWholeLines(OrderPlaced order) {
        var lines =
                order.lines().stream()
                        .map(it ->
                                new OrderLine(
                                        it.productId(),
                                        Math.max(1, it.quantity()),
                                        it.unitPrice(),
                                        it.itemId()))
                        .toList();
        return new OrderPlaced(
                order.orderId(),
                order.version(),
                order.customerId(),
                lines,
                order.promoCode(),
                order.mailboxHash(),
                order.whenOutOfStock(),
                order.saleId(),
                order.paymentWindow(),
                order.unattendedPaymentWindow(),
                order.waitUntil(),
                order.placedAt(),
                order.delivery(),
                order.zone(),
                order.won(),
                null,
                null,
                null);
    }
}
