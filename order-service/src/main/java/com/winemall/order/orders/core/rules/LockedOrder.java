package com.winemall.order.orders.core.rules;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.order.orders.core.order.Order;
import java.util.List;

/// An order under a pessimistic row lock, and the facade for its business rules. It only delegates,
/// and no rule class depends on it.
///
/// Not thread-safe, and valid only inside the transaction that holds the lock.
public record LockedOrder(Order order, OrderBatch batch) {

    public PaymentRules payment() {
        return new PaymentRules(order, batch);
    }

    public OfflinePaymentRules offlinePayment() {
        return new OfflinePaymentRules(order, batch);
    }

    public PaymentRequestRules paymentRequest() {
        return new PaymentRequestRules(order, batch);
    }

    public ExtensionRules extension() {
        return new ExtensionRules(order, batch);
    }

    public FulfilmentRules fulfilment() {
        return new FulfilmentRules(order, batch);
    }

    public ShippingRules shipping() {
        return new ShippingRules(order, batch);
    }

    public PickupRules pickup() {
        return new PickupRules(order, batch);
    }

    public HoldRules holds() {
        return new HoldRules(order, batch);
    }

    public BoxRules box() {
        return new BoxRules(order, batch);
    }

    public AdjustmentRules adjustments() {
        return new AdjustmentRules(order, batch);
    }

    public WithdrawalRules withdrawals() {
        return new WithdrawalRules(order, batch);
    }

    public ReceiptRules receipts() {
        return new ReceiptRules(order, batch);
    }

    public ReplacementRules replacements() {
        return new ReplacementRules(order, batch);
    }

    public ReinstatementRules reinstatement() {
        return new ReinstatementRules(order, batch);
    }

    public DeadlineRules deadlines() {
        return new DeadlineRules(order, batch);
    }

    public LostTimeRules lostTime() {
        return new LostTimeRules(order, batch);
    }

    public RefundRules refunds() {
        return new RefundRules(order, batch);
    }

    public RepublishRules republishing() {
        return new RepublishRules(order, batch);
    }

    public DisputeRules disputes() {
        return new DisputeRules(order, batch);
    }

    public GuestRules guest() {
        return new GuestRules(order, batch);
    }

    public RepairRules repairs() {
        return new RepairRules(order, batch);
    }

    public void apply(OrderOutcome outcome) {
        new SagaOutcomeRules(order, batch).apply(outcome);
    }

    public void handleDue() {
        new TimeoutRules(order, batch).handleDue();
    }

    public CancellationOutcome cancel(Order.Cancellation cancellation) {
        return new OrderCancellationRules(order, batch).cancel(cancellation);
    }

    public void cancelWines(List<ProductId> wines, Order.Cancellation cancellation) {
        new OrderCancellationRules(order, batch).cancelWines(wines, cancellation);
    }

    public void customerDeleted() {
        new OrderCancellationRules(order, batch).customerDeleted();
    }

    /// Records the version of the terms that the customer was shown, unless a version is already
    /// recorded.
    public void acceptTerms(String version) {
        order.confirm(version, null);
    }

    /// Erases a deleted account's personal data (GDPR): the address, the gift message and the
    /// [reasons][#eraseReasons].
    public void erasePersonalData() {
        order.eraseAddresses();
        eraseReasons();
    }

    /// Erases the free text about the order's cancellation, adjustments and refunds.
    public void eraseReasons() {
        order.eraseCancellationTexts();
        adjustments().eraseNotes();
        refunds().eraseNotes();
    }
}
