package com.winemall.contracts;

import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.coupon.CouponEvent.CouponAssigned;
import com.winemall.contracts.coupon.CouponEvent.CouponRevoked;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlistLeft;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlisted;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentChargedBack;
import com.winemall.contracts.order.OrderEvent.PaymentDisputed;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.OrderEvent.RefundFailed;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.AllocationEnding;
import com.winemall.contracts.order.SaleNotice.AllocationOffered;
import com.winemall.contracts.order.SaleNotice.AllocationRequestNotGranted;
import com.winemall.contracts.order.SaleNotice.AllocationWithdrawn;
import com.winemall.contracts.order.SaleNotice.BallotEntryExcluded;
import com.winemall.contracts.order.SaleNotice.BallotEntryReadmitted;
import com.winemall.contracts.order.SaleNotice.BallotLost;
import com.winemall.contracts.order.SaleNotice.BallotWinReduced;
import com.winemall.contracts.order.SaleNotice.SaleCancelled;
import com.winemall.contracts.order.SaleNotice.WaitlistClosed;
import com.winemall.contracts.order.SettingsChanged;
import com.winemall.contracts.order.StaffInvolved;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.contracts.order.WaitlistJoined;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.order.WithdrawalStatementReceived;
import com.winemall.contracts.outcome.OrderOutcome.OrderBackordered;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockAdjusted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.pricing.Repricing;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.PromiseAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.AdResumptionRequested;
import com.winemall.contracts.product.ProductEvent.AdSuspensionRequested;
import com.winemall.contracts.product.ProductEvent.ReplenishmentFailed;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.product.StockCommand.AdjustHold;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.AllotmentSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.contracts.reply.ShortageChanged;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.contracts.user.LinkRequest.PasswordResetRequested;
import com.winemall.contracts.user.LinkRequest.StaffInvited;
import com.winemall.contracts.user.MarketingDecision;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerBecameVip;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Samples of every message type, which the golden files contain as JSON. Ids and numbers in one
/// message differ, so that a test notices fields that were confused.
final class Samples {

    static final OrderId ORDER = new OrderId(id(1));
    static final CustomerId CUSTOMER = new CustomerId(id(2));
    static final ProductId MARGAUX = new ProductId(id(3));
    static final ProductId CHABLIS = new ProductId(id(4));
    static final SaleId SALE = new SaleId(id(5));
    static final CampaignId CAMPAIGN = new CampaignId(id(6));
    static final ReplenishmentId REPLENISHMENT = new ReplenishmentId(id(7));
    static final PromoCode COUPON = new PromoCode("K7QW-3MXP-9TRE");
    private static final String MAILBOX_HASH = "kX3vQ9tLm2Zr";

    static final CommandId CHECK_COUPON = command("check-coupon/forward");
    static final CommandId CHECK_STOCK = command("check-stock/forward");
    static final CommandId UNDO_CHECK_STOCK = command("check-stock/compensate");
    static final CommandId APPLY_COUPON = command("apply-coupon/forward");
    static final CommandId UNDO_APPLY_COUPON = command("apply-coupon/compensate");
    static final CommandId COMMIT_STOCK = command("commit-stock/forward");
    static final CommandId UNDO_COMMIT_STOCK = command("commit-stock/compensate");
    static final CommandId ADJUST_HOLD = command("adjust-hold/6");
    static final CommandId ALLOTMENT = new CommandId(SALE + "/allotment");
    static final CommandId EARMARK = new CommandId(SALE + "/earmark/1");

    private static final String MARGAUX_NAME = "샤또 마고 2015";
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05.006007Z");
    private static final Instant LATER = Instant.parse("2026-01-02T03:30:00Z");

    private static final List<OrderLine> LINES =
            List.of(new OrderLine(MARGAUX, 2), new OrderLine(CHABLIS, 1));
    private static final List<AdjustedLine> LEFT =
            List.of(new AdjustedLine(MARGAUX, 2, 0), new AdjustedLine(CHABLIS, 0, 1));
    private static final List<OrderLine> WRITTEN_OFF = List.of(new OrderLine(CHABLIS, 1));
    private static final List<PricedLine> PRICED_LINES =
            List.of(
                    new PricedLine(MARGAUX, LocalizedText.of(MARGAUX_NAME), 450_000, 2),
                    new PricedLine(CHABLIS, LocalizedText.of("Chablis \"Les Clos\""), 89_000, 1));
    private static final LocalizedText TITLE =
            LocalizedText.of("Château Margaux 2015", MARGAUX_NAME);
    private static final Shortage ONE_LEFT =
            new Shortage(MARGAUX, LocalizedText.of(MARGAUX_NAME), 2, 1);
    private static final Shortage NO_SUCH_WINE = new Shortage(CHABLIS, null, 1, 0);

    private final Map<String, Message> byGoldenFile = new LinkedHashMap<>();

    private Samples() {}

    /// All samples by the path of their golden file, without `.json`: `<topic>/<type>` for a
    /// message with all fields, `<topic>/<type>.<shape>` for the others.
    static Map<String, Message> byGoldenFile() {
        var samples = new Samples();
        samples.orders();
        samples.stock();
        samples.titles();
        samples.coupons();
        samples.discounts();
        samples.concessions();
        samples.users();
        samples.settings();
        samples.invoices();
        return samples.byGoldenFile;
    }

    /// The samples of one type by their shape. The one with all fields is called `full`.
    ///
    /// @throws IllegalStateException if there is no such sample
    static Map<String, Message> of(Class<?> type) {
        Map<String, Message> shapes = new LinkedHashMap<>();
        byGoldenFile()
                .forEach((file, message) -> {
                    if (message.getClass() == type) {
                        var shape = file.lastIndexOf('.');
                        shapes.put(
                                shape > file.indexOf('/') ? file.substring(shape + 1) : "full",
                                message);
                    }
                });
        if (!shapes.containsKey("full")) {
            throw new IllegalStateException("no sample of " + type);
        }
        return shapes;
    }

    private void orders() {
        add(
                Topics.ORDER_EVENTS,
                new OrderPlaced(
                        ORDER,
                        1,
                        CUSTOMER,
                        LINES,
                        COUPON,
                        MAILBOX_HASH,
                        WhenOutOfStock.BACKORDER,
                        SALE,
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(30),
                        LATER,
                        AT,
                        new DeliveryRate("Mainland", List.of(new DeliveryPrice(6, 3_000)), 50_000L),
                        "Asia/Seoul",
                        true,
                        null,
                        null,
                        true));
        add(
                Topics.ORDER_EVENTS,
                "bare",
                new OrderPlaced(
                        ORDER,
                        1,
                        CUSTOMER,
                        LINES,
                        null,
                        null,
                        WhenOutOfStock.CANCEL,
                        null,
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(30),
                        LATER,
                        AT,
                        null,
                        "Asia/Seoul",
                        null,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "agreed-price",
                new OrderPlaced(
                        ORDER,
                        1,
                        CUSTOMER,
                        List.of(new OrderLine(MARGAUX, 2, 400_000L)),
                        null,
                        null,
                        WhenOutOfStock.CANCEL,
                        null,
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(30),
                        LATER,
                        AT,
                        DeliveryRate.flat(3_000, null),
                        "Asia/Seoul",
                        null,
                        null,
                        null,
                        null));
        add(Topics.ORDER_EVENTS, new OrderEvent.PaymentPageOpened(ORDER, 3, AT, LATER));
        add(Topics.ORDER_EVENTS, new PaymentExtended(ORDER, 3, AT));
        add(Topics.ORDER_EVENTS, new PaymentAuthorized(ORDER, 4, AT));
        add(
                Topics.ORDER_EVENTS,
                paid(
                        new Purchase(
                                PRICED_LINES,
                                50_000,
                                null,
                                LocalizedText.of("WineMall Seoul", "와인몰 서울"),
                                LocalizedText.of("1 Sejong-daero, Seoul", "서울시 중구 세종대로 1"),
                                false,
                                "2026-01-01",
                                null,
                                null,
                                7,
                                null,
                                null,
                                null,
                                null)));
        add(
                Topics.ORDER_EVENTS,
                "delivery",
                paid(
                        new Purchase(
                                PRICED_LINES,
                                53_000,
                                3_000L,
                                null,
                                null,
                                true,
                                null,
                                "1 Sejong-daero, Seoul 04524",
                                null,
                                7,
                                new PurchaseVat(BigDecimal.TEN, 85_364),
                                null,
                                null,
                                null)));
        add(
                Topics.ORDER_EVENTS,
                "export",
                paid(
                        new Purchase(
                                PRICED_LINES,
                                53_000,
                                3_000L,
                                null,
                                null,
                                true,
                                null,
                                "1 Chiyoda, Tokyo 100-0001, JP",
                                null,
                                7,
                                new PurchaseVat(BigDecimal.ZERO, 0, true),
                                null,
                                null,
                                null)));

        add(Topics.ORDER_EVENTS, new PaymentTimedOut(ORDER, 4, LATER));
        add(
                Topics.ORDER_EVENTS,
                new OrderCancelRequested(
                        ORDER,
                        3,
                        CancelReason.OPERATOR,
                        "customer called: 주소를 잘못 적음",
                        AT,
                        WRITTEN_OFF,
                        "Cancelled as you asked."));
        add(
                Topics.ORDER_EVENTS,
                new OrderAdjusted(
                        ORDER,
                        6,
                        CUSTOMER,
                        List.of(
                                new PricedLine(
                                        CHABLIS,
                                        LocalizedText.of("Chablis \"Les Clos\""),
                                        89_000,
                                        1)),
                        LEFT,
                        850_000,
                        AT,
                        null,
                        false,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "bare",
                new OrderCancelRequested(ORDER, 3, CancelReason.CUSTOMER_REQUEST, null, AT, null));
        add(
                Topics.ORDER_EVENTS,
                new OrderShipped(
                        ORDER,
                        6,
                        CUSTOMER,
                        "CJ Logistics",
                        AT,
                        true,
                        List.of(
                                new Parcel(
                                        "5812-0034-7719", "https://carrier.example/581200347719"),
                                new Parcel("5812-0034-7720", null)),
                        PRICED_LINES));
        add(
                Topics.ORDER_EVENTS,
                "bare",
                new OrderShipped(
                        ORDER,
                        6,
                        CUSTOMER,
                        "CJ Logistics",
                        AT,
                        false,
                        List.of(new Parcel("5812-0034-7719", null)),
                        PRICED_LINES));

        add(
                Topics.ORDER_EVENTS,
                new AddressChanged(
                        ORDER, 6, CUSTOMER, true, AT, "1 Sejong-daero, Seoul 04524", null, null));
        add(
                Topics.ORDER_EVENTS,
                "pickup",
                new AddressChanged(
                        ORDER,
                        6,
                        CUSTOMER,
                        true,
                        AT,
                        "Seoul",
                        LocalizedText.of("Cellar", "셀러"),
                        LocalizedText.of("Seoul", "서울")));
        add(
                Topics.ORDER_EVENTS,
                "cases",
                new OrderAdjusted(
                        ORDER,
                        6,
                        CUSTOMER,
                        List.of(
                                new PricedLine(
                                        MARGAUX, LocalizedText.of("Margaux"), 600_000, 1, 6)),
                        List.of(new AdjustedLine(MARGAUX, 2, 0, 6)),
                        1_200_000,
                        AT,
                        null,
                        false,
                        null));
        add(
                Topics.ORDER_NOTICES,
                "cases",
                new AllocationOffered(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, null, 3, 29_000, 6, 4_500)),
                        12,
                        AT,
                        AT,
                        null));
        add(
                Topics.ORDER_NOTICES,
                "cases",
                new AllocationEnding(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, null, 3, 29_000, 6, 4_500)),
                        12,
                        AT,
                        AT));
        var returned = new PricedLine(MARGAUX, LocalizedText.of("Margaux"), 600_000, 1);
        add(Topics.ORDER_EVENTS, new OrderEvent.DeliveryUndone(ORDER, 7, CUSTOMER, AT));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.PickupStoreRelocated(
                        ORDER,
                        7,
                        CUSTOMER,
                        LocalizedText.of("WineMall Seoul"),
                        LocalizedText.of("2 Eulji-ro, Seoul"),
                        LocalizedText.of("daily from 10 to 20"),
                        AT));
        add(
                Topics.ORDER_OUTCOMES,
                "replacement",
                new OrderCanceled(
                        ORDER,
                        7,
                        CUSTOMER,
                        CancelReason.OPERATOR,
                        List.of(),
                        null,
                        null,
                        AT,
                        null,
                        true));
        add(Topics.ORDER_EVENTS, new OrderEvent.ReadinessUndone(ORDER, 7, CUSTOMER, AT));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.OrderAddedToBox(ORDER, 7, CUSTOMER, new OrderId(id(60)), AT));
        add(Topics.ORDER_EVENTS, new OrderEvent.OrderClaimed(ORDER, 7, CUSTOMER, AT));
        add(Topics.ORDER_EVENTS, new OrderEvent.OrderEmailCorrected(ORDER, 7, CUSTOMER, 2, AT));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.WithdrawalRequested(
                        ORDER, 7, CUSTOMER, returned, AT, null, null, null, null, null));
        add(
                Topics.ORDER_EVENTS,
                "damaged",
                new OrderEvent.WithdrawalRequested(
                        ORDER,
                        7,
                        CUSTOMER,
                        returned,
                        AT,
                        WithdrawalReason.DAMAGED,
                        null,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.WithdrawalEnded(
                        ORDER,
                        7,
                        CUSTOMER,
                        returned,
                        true,
                        "It was opened.",
                        AT,
                        null,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "bare",
                new OrderEvent.WithdrawalEnded(
                        ORDER, 7, CUSTOMER, returned, false, null, AT, null, null, null, null));
        add(
                Topics.ORDER_EVENTS,
                "repriced",
                new OrderEvent.WithdrawalRequested(
                        ORDER,
                        7,
                        CUSTOMER,
                        returned,
                        AT,
                        null,
                        555_000L,
                        new Repricing(45_000, 0, 0),
                        List.of(returned),
                        true));
        add(
                Topics.ORDER_EVENTS,
                "received",
                new OrderEvent.WithdrawalEnded(
                        ORDER,
                        7,
                        CUSTOMER,
                        returned,
                        true,
                        null,
                        AT,
                        true,
                        new Repricing(45_000, 0, 0),
                        555_000L,
                        List.of(returned)));
        add(Topics.ORDER_EVENTS, new ShipmentUndone(ORDER, 7, CUSTOMER, AT));
        add(Topics.ORDER_EVENTS, new OrderDelivered(ORDER, 7, CUSTOMER, AT));
        add(
                Topics.ORDER_EVENTS,
                new OrderReady(
                        ORDER,
                        6,
                        CUSTOMER,
                        "012345",
                        LocalizedText.of("WineMall Seoul", "와인몰 서울"),
                        LocalizedText.of("1 Sejong-daero, Seoul", "서울시 중구 세종대로 1"),
                        LocalizedText.of("daily from 10 to 20", "매일 10시부터 20시까지"),
                        AT,
                        AT,
                        false));
        add(Topics.ORDER_EVENTS, new OrderCollected(ORDER, 7, CUSTOMER, AT));
        add(
                Topics.ORDER_EVENTS,
                new OrderRefunded(
                        ORDER,
                        8,
                        CUSTOMER,
                        939_000,
                        AT,
                        null,
                        null,
                        false,
                        PRICED_LINES,
                        List.of(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "settled",
                new OrderRefunded(
                        ORDER,
                        8,
                        CUSTOMER,
                        939_000,
                        AT,
                        "Bank transfer",
                        "We are sorry about the cork",
                        true,
                        PRICED_LINES,
                        List.of(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                new RefundFailed(
                        ORDER, 9, CUSTOMER, 939_000, "expired_or_canceled_card", true, AT));

        add(
                Topics.ORDER_EVENTS,
                new PaymentDisputed(ORDER, 9, 939_000, "fraudulent", AT, AT, true));
        add(
                Topics.ORDER_EVENTS,
                "bare",
                new PaymentDisputed(ORDER, 9, 939_000, "fraudulent", null, AT, null));

        add(
                Topics.ORDER_NOTICES,
                new SaleCancelled(SALE, CUSTOMER, 0, "12월 선착순", "Corked.", AT, null));
        add(
                Topics.ORDER_NOTICES,
                new WaitlistJoined(
                        SALE,
                        "12월 선착순",
                        List.of(new WaitlistJoined.Position(CUSTOMER, 61, 9)),
                        AT,
                        null));
        add(
                Topics.ORDER_NOTICES,
                new WithdrawalStatementReceived(
                        id(31),
                        "Ada Lovelace",
                        "0000 0001",
                        "ada@example.com",
                        "en",
                        AT,
                        ORDER,
                        CUSTOMER,
                        true,
                        true,
                        false));
        add(
                Topics.ORDER_NOTICES,
                "unmatched",
                new WithdrawalStatementReceived(
                        id(31),
                        "Ada Lovelace",
                        "0000 0001",
                        "ada@example.com",
                        "en",
                        AT,
                        null,
                        null,
                        true,
                        false,
                        true));
        add(Topics.ORDER_NOTICES, new WaitlistClosed(SALE, CUSTOMER, 61, "12월 선착순", AT, null));
        add(
                Topics.ORDER_NOTICES,
                new AllocationOffered(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, null, 3, 29_000, null, null)),
                        null,
                        AT,
                        AT,
                        null));
        add(
                Topics.ORDER_NOTICES,
                new AllocationEnding(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, null, 3, 29_000, null, null)),
                        null,
                        AT,
                        AT));
        add(Topics.ORDER_NOTICES, new AllocationWithdrawn(SALE, CUSTOMER, 61, "12월 배정", AT, null));
        add(
                Topics.ORDER_NOTICES,
                new AllocationRequestNotGranted(SALE, CUSTOMER, 61, "12월 배정", AT, null));

        add(
                Topics.ORDER_OUTCOMES,
                new OrderCompleted(
                        ORDER,
                        3,
                        CUSTOMER,
                        PRICED_LINES,
                        COUPON,
                        989_000,
                        50_000,
                        939_000,
                        false,
                        LATER,
                        null,
                        null,
                        null,
                        null,
                        null,
                        true));
        add(
                Topics.ORDER_OUTCOMES,
                "bare",
                new OrderCompleted(
                        ORDER,
                        3,
                        CUSTOMER,
                        PRICED_LINES,
                        null,
                        989_000,
                        0,
                        989_000,
                        true,
                        LATER,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_OUTCOMES,
                new OrderBackordered(
                        ORDER, 2, CUSTOMER, MARGAUX, LocalizedText.of(MARGAUX_NAME), 7, LATER));
        add(Topics.ORDER_OUTCOMES, new OrderStockCommitted(ORDER, 5, CUSTOMER));
        add(Topics.ORDER_OUTCOMES, new OrderStockAdjusted(ORDER, 5, CUSTOMER, 6));
        add(
                Topics.ORDER_OUTCOMES,
                new OrderCanceled(
                        ORDER,
                        4,
                        CUSTOMER,
                        CancelReason.PROMO_CODE_REJECTED,
                        List.of(ONE_LEFT),
                        PromoCodeProblem.BELOW_MINIMUM,
                        "was told on the telephone",
                        AT,
                        "We are sorry.",
                        null));
        add(
                Topics.ORDER_OUTCOMES,
                "bare",
                new OrderCanceled(
                        ORDER,
                        4,
                        CUSTOMER,
                        CancelReason.PAYMENT_TIMEOUT,
                        List.of(),
                        null,
                        null,
                        AT));
        add(
                Topics.ORDER_OUTCOMES,
                "product-not-found",
                new OrderCanceled(
                        ORDER,
                        4,
                        CUSTOMER,
                        CancelReason.PRODUCT_NOT_FOUND,
                        List.of(NO_SUCH_WINE),
                        null,
                        null,
                        AT));

        add(Topics.ORDER_REPLIES, new StockEarmarked(EARMARK, SALE, 120));
        add(Topics.ORDER_REPLIES, new StockAllotted(ALLOTMENT, SALE, 500, 390_000, null, null));
        add(Topics.ORDER_REPLIES, new EarmarkSoldAtPos(ALLOTMENT, SALE, 23, 23));
        add(Topics.ORDER_REPLIES, new AllotmentSoldAtPos(ALLOTMENT, SALE, 2));
        add(
                Topics.ORDER_REPLIES,
                new ShortageChanged(
                        new CommandId(MARGAUX + "/shortage/2"), MARGAUX, 2, List.of(ORDER)));
        add(
                Topics.ORDER_NOTICES,
                new SaleNotice.BallotEntered(
                        SALE,
                        CUSTOMER,
                        7,
                        "12월 배정",
                        List.of(
                                new SaleNotice.EnteredItem(TITLE, 1, 6),
                                new SaleNotice.EnteredItem(null, 2, null)),
                        AT,
                        LATER,
                        "a.b.c",
                        AT));
        add(
                Topics.ORDER_NOTICES,
                new SaleNotice.BallotEntryWithdrawn(SALE, CUSTOMER, 8, "12월 배정", AT));
        add(
                Topics.ORDER_NOTICES,
                new SaleNotice.BallotListed(SALE, CUSTOMER, 0, "12월 배정", "c4", LATER, "a.b.c", AT));
        add(
                Topics.ORDER_REPLIES,
                new CustomerNotified(new CommandId(ORDER + "/notified"), ORDER, AT));
        add(
                Topics.ORDER_NOTICES,
                new BallotLost(SALE, CUSTOMER, 0, "12월 배정", LATER, false, AT, null));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new BallotLost(SALE, CUSTOMER, 0, "12월 배정", LATER, false, AT, TITLE));
        add(
                Topics.ORDER_NOTICES,
                new BallotWinReduced(SALE, CUSTOMER, 1, "12월 배정", false, LATER, AT, null));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new BallotWinReduced(SALE, CUSTOMER, 1, "12월 배정", true, LATER, AT, TITLE));
        add(
                Topics.ORDER_NOTICES,
                new BallotEntryExcluded(
                        SALE, CUSTOMER, 1767323045006007L, "12월 배정", "Same card", LATER, AT));
        add(
                Topics.ORDER_NOTICES,
                new BallotEntryReadmitted(SALE, CUSTOMER, 1767323045006007L, "12월 배정", AT));
        add(Topics.ORDER_REPLIES, new AllotmentReduced(ALLOTMENT, SALE, 14));
        add(Topics.ORDER_REPLIES, new AllotmentRejected(ALLOTMENT, SALE, 500, 120));
        add(Topics.ORDER_REPLIES, new AllotmentReturned(ALLOTMENT, SALE, 38));
        add(
                Topics.ORDER_REPLIES,
                "target-release",
                new AllotmentReturned(ALLOTMENT, SALE, 38, 138));
    }

    private static OrderPaid paid(Purchase purchase) {
        return new OrderPaid(ORDER, 5, CUSTOMER, 3, 939_000, AT, purchase);
    }

    private void stock() {
        add(
                Topics.PRODUCT_COMMANDS,
                new ReserveStock(
                        CHECK_STOCK,
                        ORDER,
                        CUSTOMER,
                        LINES,
                        WhenOutOfStock.BACKORDER,
                        SALE,
                        LATER,
                        null));
        add(
                Topics.PRODUCT_COMMANDS,
                "bare",
                new ReserveStock(
                        CHECK_STOCK,
                        ORDER,
                        CUSTOMER,
                        LINES,
                        WhenOutOfStock.CANCEL,
                        null,
                        LATER,
                        null));
        add(Topics.PRODUCT_COMMANDS, new CommitStock(COMMIT_STOCK, ORDER, LINES));
        add(Topics.PRODUCT_COMMANDS, new ReleaseStock(UNDO_CHECK_STOCK, ORDER, LINES));
        add(Topics.PRODUCT_COMMANDS, new AdjustHold(ADJUST_HOLD, ORDER, 6, LEFT));
        add(Topics.PRODUCT_COMMANDS, new ReturnStock(UNDO_COMMIT_STOCK, ORDER, LINES, WRITTEN_OFF));
        add(
                Topics.PRODUCT_COMMANDS,
                "bare",
                new ReturnStock(UNDO_COMMIT_STOCK, ORDER, LINES, null));
        var item = new SaleId(UUID.fromString("01950000-0000-7000-8000-0000000000e2"));
        add(
                Topics.PRODUCT_COMMANDS,
                "item",
                new EarmarkStock(EARMARK, item, 1, MARGAUX, 500, SALE, null));
        add(
                Topics.PRODUCT_COMMANDS,
                "item",
                new AllotStock(ALLOTMENT, item, MARGAUX, 500, 390_000L, SALE));
        add(
                Topics.PRODUCT_COMMANDS,
                "item",
                new ReleaseStock(
                        new CommandId("release"),
                        ORDER,
                        List.of(new OrderLine(MARGAUX, 2, null, item))));
        add(Topics.PRODUCT_COMMANDS, new EarmarkStock(EARMARK, SALE, 1, MARGAUX, 500, null, null));
        add(Topics.PRODUCT_COMMANDS, new AllotStock(ALLOTMENT, SALE, MARGAUX, 500, 390_000L, null));
        add(
                Topics.PRODUCT_COMMANDS,
                "bare",
                new AllotStock(ALLOTMENT, SALE, MARGAUX, 500, null, null));
        add(Topics.PRODUCT_COMMANDS, new ReturnAllotment(ALLOTMENT, SALE, null, null, null));
        add(
                Topics.PRODUCT_COMMANDS,
                "target-release",
                new ReturnAllotment(ALLOTMENT, SALE, new SaleId(id(15)), null, null));
        add(
                Topics.PRODUCT_COMMANDS,
                "written-off",
                new ReturnAllotment(ALLOTMENT, SALE, null, 2, null));
        var swap = new EarmarkSwap(SALE, 2, MARGAUX, item);
        add(
                Topics.PRODUCT_COMMANDS,
                "swap",
                new EarmarkStock(EARMARK, item, 1, MARGAUX, 500, SALE, swap));
        add(
                Topics.PRODUCT_COMMANDS,
                "swap",
                new ReturnAllotment(ALLOTMENT, item, null, null, swap));
        add(Topics.PRODUCT_COMMANDS, new PromiseAllotment(ALLOTMENT, SALE, 18, AT));
        add(Topics.PRODUCT_COMMANDS, new ReduceAllotment(ALLOTMENT, SALE, 12, 2, "Dropped"));
        add(Topics.PRODUCT_COMMANDS, "bare", new ReduceAllotment(ALLOTMENT, SALE, 12, 0, null));

        add(
                Topics.ORCHESTRATOR_REPLIES,
                new StockReserved(CHECK_STOCK, ORDER, PRICED_LINES, true, null));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                new StockRejected(
                        CHECK_STOCK,
                        ORDER,
                        CancelReason.STOCK_OUT,
                        List.of(ONE_LEFT, NO_SUCH_WINE)));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                "released-before",
                new StockRejected(CHECK_STOCK, ORDER, CancelReason.OVERDUE, List.of()));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                new StockBackordered(
                        CHECK_STOCK, ORDER, MARGAUX, LocalizedText.of(MARGAUX_NAME), 7, LATER));
        add(Topics.ORCHESTRATOR_REPLIES, new StockCommitted(COMMIT_STOCK, ORDER));
        add(Topics.ORCHESTRATOR_REPLIES, new HoldAdjusted(ADJUST_HOLD, ORDER, 6));
        add(Topics.ORCHESTRATOR_REPLIES, new StockSoldAtPos(COMMIT_STOCK, ORDER));
        add(Topics.ORCHESTRATOR_REPLIES, new StockCommitRejected(COMMIT_STOCK, ORDER));
        add(Topics.ORCHESTRATOR_REPLIES, new StockReleased(UNDO_CHECK_STOCK, ORDER));
        add(Topics.ORCHESTRATOR_REPLIES, new StockReturned(UNDO_COMMIT_STOCK, ORDER));

        add(Topics.PRODUCT_EVENTS, new ProductEvent.PackSizeChanged(MARGAUX, 1, 6));
        add(Topics.PRODUCT_EVENTS, new StockDepleted(MARGAUX, 11, MARGAUX_NAME, AT));
        add(
                Topics.PRODUCT_EVENTS,
                new StockReplenished(MARGAUX, 12, LocalizedText.of(MARGAUX_NAME), 60, AT));
        add(
                Topics.PRODUCT_EVENTS,
                new ReplenishmentFailed(
                        MARGAUX,
                        13,
                        REPLENISHMENT,
                        LocalizedText.of(MARGAUX_NAME),
                        60,
                        5,
                        "503 from the supplier",
                        "stock@winemall.example",
                        AT));
        add(
                Topics.PRODUCT_EVENTS,
                "bare",
                new ReplenishmentFailed(
                        MARGAUX,
                        13,
                        REPLENISHMENT,
                        LocalizedText.of(MARGAUX_NAME),
                        60,
                        5,
                        "503 from the supplier",
                        null,
                        AT));
        add(
                Topics.PRODUCT_EVENTS,
                new AdSuspensionRequested(
                        MARGAUX, 11, LocalizedText.of(MARGAUX_NAME), "ads@winemall.example", AT));
        add(
                Topics.PRODUCT_EVENTS,
                new AdResumptionRequested(
                        MARGAUX, 12, LocalizedText.of(MARGAUX_NAME), "ads@winemall.example", AT));

        add(
                Topics.PRODUCT_REPLENISHMENTS,
                new RequestReplenishment(REPLENISHMENT, MARGAUX, 60, AT));
    }

    /// The messages that name a wine, with its title in both languages.
    private void titles() {
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new SaleCancelled(SALE, CUSTOMER, 0, "12월 선착순", "Corked.", AT, TITLE));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new WaitlistJoined(
                        SALE,
                        "12월 선착순",
                        List.of(new WaitlistJoined.Position(CUSTOMER, 61, 9)),
                        AT,
                        TITLE));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new WaitlistClosed(SALE, CUSTOMER, 61, "12월 선착순", AT, TITLE));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new AllocationOffered(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, TITLE, 3, 29_000, null, null)),
                        null,
                        AT,
                        AT,
                        null));
        add(
                Topics.ORDER_NOTICES,
                "described",
                new AllocationOffered(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, TITLE, 3, 29_000, null, null)),
                        null,
                        AT,
                        AT,
                        "A great year."));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new AllocationEnding(
                        SALE,
                        CUSTOMER,
                        61,
                        "12월 배정",
                        List.of(new SaleNotice.OfferedShare(MARGAUX, TITLE, 3, 29_000, null, null)),
                        null,
                        AT,
                        AT));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new AllocationWithdrawn(SALE, CUSTOMER, 61, "12월 배정", AT, TITLE));
        add(
                Topics.ORDER_NOTICES,
                "titled",
                new AllocationRequestNotGranted(SALE, CUSTOMER, 61, "12월 배정", AT, TITLE));
        add(
                Topics.ORDER_REPLIES,
                "titled",
                new StockAllotted(ALLOTMENT, SALE, 500, 390_000, TITLE, 750));
        add(
                Topics.ORDER_OUTCOMES,
                "titled",
                new OrderBackordered(ORDER, 2, CUSTOMER, MARGAUX, TITLE, 7, LATER));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                "titled",
                new StockBackordered(CHECK_STOCK, ORDER, MARGAUX, TITLE, 7, LATER));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                "titled",
                new StockRejected(
                        CHECK_STOCK,
                        ORDER,
                        CancelReason.STOCK_OUT,
                        List.of(new Shortage(MARGAUX, TITLE, 2, 1))));
        add(Topics.PRODUCT_EVENTS, "titled", new StockReplenished(MARGAUX, 12, TITLE, 60, AT));
        add(
                Topics.PRODUCT_EVENTS,
                "titled",
                new ReplenishmentFailed(
                        MARGAUX,
                        13,
                        REPLENISHMENT,
                        TITLE,
                        60,
                        5,
                        "503 from the supplier",
                        null,
                        AT));
        add(
                Topics.PRODUCT_EVENTS,
                "titled",
                new AdSuspensionRequested(MARGAUX, 11, TITLE, "ads@winemall.example", AT));
        add(
                Topics.PRODUCT_EVENTS,
                "titled",
                new AdResumptionRequested(MARGAUX, 12, TITLE, "ads@winemall.example", AT));
        add(
                Topics.ORDER_EVENTS,
                "titled",
                new OrderShipped(
                        ORDER,
                        6,
                        CUSTOMER,
                        "CJ Logistics",
                        AT,
                        false,
                        List.of(new Parcel("5812-0034-7719", null)),
                        List.of(new PricedLine(MARGAUX, TITLE, 450_000, 2))));
        add(
                Topics.ORDER_EVENTS,
                "titled",
                new OrderRefunded(
                        ORDER,
                        8,
                        CUSTOMER,
                        939_000,
                        AT,
                        null,
                        null,
                        false,
                        List.of(new PricedLine(MARGAUX, TITLE, 450_000, 2)),
                        List.of(new PricedLine(MARGAUX, TITLE, 450_000, 1)),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
    }

    /// Messages about the minimum of a coupon, deductions, replacements, more time and chargebacks.
    private void concessions() {
        add(
                Topics.ORCHESTRATOR_REPLIES,
                "minimum",
                new CouponRedeemed(APPLY_COUPON, ORDER, 50_000, 300_000L, null, null));
        add(
                Topics.ORDER_OUTCOMES,
                "minimum",
                new OrderCompleted(
                        ORDER,
                        3,
                        CUSTOMER,
                        PRICED_LINES,
                        COUPON,
                        989_000,
                        50_000,
                        939_000,
                        false,
                        LATER,
                        300_000L,
                        SALE,
                        true,
                        null,
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "repriced",
                new OrderAdjusted(
                        ORDER,
                        6,
                        CUSTOMER,
                        List.of(
                                new PricedLine(
                                        CHABLIS,
                                        LocalizedText.of("Chablis \"Les Clos\""),
                                        89_000,
                                        1)),
                        LEFT,
                        850_000,
                        AT,
                        45_000L,
                        true,
                        new Repricing(0, 45_000, 0)));

        add(
                Topics.ORDER_EVENTS,
                "less",
                new OrderRefunded(
                        ORDER,
                        8,
                        CUSTOMER,
                        939_000,
                        AT,
                        null,
                        null,
                        false,
                        PRICED_LINES,
                        List.of(),
                        45_000L,
                        3_000L,
                        2_000L,
                        PRICED_LINES,
                        new Repricing(
                                40_000,
                                5_000,
                                0,
                                List.of(new NamedSaving(LocalizedText.of("Any twelve"), 60_000)),
                                9_000L),
                        PRICED_LINES,
                        PRICED_LINES));
        add(
                Topics.ORDER_EVENTS,
                "extended",
                new OrderReady(
                        ORDER,
                        6,
                        CUSTOMER,
                        "012345",
                        LocalizedText.of("WineMall Seoul", "와인몰 서울"),
                        LocalizedText.of("1 Sejong-daero, Seoul", "서울시 중구 세종대로 1"),
                        LocalizedText.of("daily from 10 to 20", "매일 10시부터 20시까지"),
                        AT,
                        AT,
                        true));

        add(
                Topics.ORDER_EVENTS,
                "replacement",
                paid(
                        new Purchase(
                                PRICED_LINES,
                                50_000,
                                null,
                                LocalizedText.of("WineMall Seoul", "와인몰 서울"),
                                LocalizedText.of("1 Sejong-daero, Seoul", "서울시 중구 세종대로 1"),
                                false,
                                "2026-01-01",
                                null,
                                ORDER,
                                7,
                                null,
                                null,
                                null,
                                null)));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.PaymentMethodChosen(
                        ORDER,
                        4,
                        CUSTOMER,
                        PaymentMethod.AT_PICKUP,
                        939_000,
                        AT,
                        "123456",
                        LocalizedText.of("Seoul"),
                        LocalizedText.of("110 Sejong-daero"),
                        LocalizedText.of("10:00 to 20:00"),
                        AT,
                        PRICED_LINES));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.PaymentRequestRevised(
                        ORDER,
                        5,
                        CUSTOMER,
                        PaymentMethod.TRANSFER,
                        942_000,
                        AT,
                        null,
                        new TransferAccount("Hana", "987-654", "Cellar Ltd"),
                        AT,
                        List.of(),
                        0,
                        null,
                        true));
        add(
                Topics.ORDER_EVENTS,
                "paid",
                new OrderEvent.PaymentRequestRevised(
                        ORDER,
                        9,
                        CUSTOMER,
                        PaymentMethod.AT_PICKUP,
                        39_000,
                        null,
                        "123456",
                        null,
                        AT,
                        List.of(),
                        0,
                        null,
                        null));
        var savings = List.of(new NamedSaving(LocalizedText.of("Any three"), 30_000));
        add(
                Topics.ORDER_EVENTS,
                "discounted",
                new OrderEvent.PaymentRequestRevised(
                        ORDER,
                        5,
                        CUSTOMER,
                        PaymentMethod.PROVIDER,
                        939_000,
                        AT,
                        null,
                        null,
                        AT,
                        PRICED_LINES,
                        50_000,
                        savings,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "discounted",
                paid(
                        new Purchase(
                                PRICED_LINES,
                                50_000,
                                null,
                                null,
                                null,
                                false,
                                null,
                                null,
                                null,
                                7,
                                null,
                                savings,
                                new PromoCode("SPRING"),
                                "Happy birthday!")));
        add(Topics.ORDER_EVENTS, new OrderEvent.OrderUpdated(ORDER, 7, AT));
        add(
                Topics.ORDER_EVENTS,
                "transfer",
                new OrderEvent.PaymentMethodChosen(
                        ORDER,
                        4,
                        CUSTOMER,
                        PaymentMethod.TRANSFER,
                        939_000,
                        AT,
                        null,
                        null,
                        null,
                        null,
                        AT,
                        List.of()));
        add(
                Topics.ORDER_EVENTS,
                new OrderEvent.OfflinePaymentRecorded(
                        ORDER,
                        5,
                        CUSTOMER,
                        OrderEvent.OfflinePaymentRecorded.Kind.RECEIVED,
                        900_000,
                        39_000,
                        0,
                        "Mina",
                        AT));
        add(
                Topics.ORDER_EVENTS,
                "moved",
                new OrderEvent.OfflinePaymentRecorded(
                        ORDER,
                        5,
                        CUSTOMER,
                        OrderEvent.OfflinePaymentRecorded.Kind.RECEIVED,
                        900_000,
                        0,
                        0,
                        "Mina",
                        AT,
                        new OrderId(id(99)),
                        null,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "settled",
                new OrderEvent.OfflinePaymentRecorded(
                        ORDER,
                        5,
                        CUSTOMER,
                        OrderEvent.OfflinePaymentRecorded.Kind.RECEIVED,
                        900_000,
                        0,
                        0,
                        "Mina",
                        AT,
                        null,
                        true,
                        null));
        add(
                Topics.ORDER_EVENTS,
                "paid-twice",
                new OrderEvent.OfflinePaymentRecorded(
                        ORDER,
                        5,
                        CUSTOMER,
                        OrderEvent.OfflinePaymentRecorded.Kind.REPAID,
                        900_000,
                        0,
                        0,
                        "",
                        AT,
                        null,
                        null,
                        true));
        var first = (OrderPaid) byGoldenFile.get("order.events/OrderPaid");
        add(
                Topics.ORDER_EVENTS,
                "repeated",
                new OrderPaid(ORDER, 5, CUSTOMER, 3, 939_000, AT, first.purchase(), true));
        add(Topics.ORDER_EVENTS, new PaymentChargedBack(ORDER, 10, 939_000, true, AT));
    }

    private void discounts() {
        var id = new UUID(0, 12);
        var priceRequest =
                new PriceRequest(
                        List.of(new CustomerGroupId(id)),
                        List.of(new PriceRequest.OrderedCase(id, 1)),
                        true);
        var pair =
                new PriceTerms.MixedCase(
                        id,
                        LocalizedText.of("Pair"),
                        700_000,
                        1,
                        List.of(new PriceTerms.Part(MARGAUX, 2)),
                        null);
        var terms =
                new PriceTerms(
                        List.of(new PriceTerms.Wine(MARGAUX, "RED", false)),
                        List.of(
                                new PriceTerms.Rule(
                                        LocalizedText.of("Any twelve"),
                                        10,
                                        12,
                                        new WineSelection(List.of("RED"), List.of(MARGAUX)))),
                        List.of(pair));
        var priced = List.of(new PricedLine(MARGAUX, LocalizedText.of("Margaux"), 400_000, 2));
        var minutes = Duration.ofMinutes(5);
        add(
                Topics.ORDER_EVENTS,
                "discounted",
                new OrderPlaced(
                        ORDER,
                        1,
                        CUSTOMER,
                        LINES,
                        COUPON,
                        null,
                        WhenOutOfStock.CANCEL,
                        null,
                        minutes,
                        minutes,
                        AT,
                        AT,
                        null,
                        "UTC",
                        null,
                        priceRequest,
                        terms,
                        null));
        add(
                Topics.PRODUCT_COMMANDS,
                "discounted",
                new ReserveStock(
                        CHECK_STOCK,
                        ORDER,
                        CUSTOMER,
                        LINES,
                        WhenOutOfStock.CANCEL,
                        null,
                        AT,
                        priceRequest));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                "discounted",
                new StockReserved(
                        CHECK_STOCK,
                        ORDER,
                        priced,
                        false,
                        terms.withCases(List.of(pair.withDiscountable(true)))));
        add(
                Topics.ORDER_EVENTS,
                "case",
                new OrderShipped(
                        ORDER,
                        8,
                        CUSTOMER,
                        "DHL",
                        AT,
                        false,
                        List.of(new Parcel("123", null)),
                        List.of(
                                terms.itemsOf(priced).getFirst(),
                                priced.getFirst().withQuantity(1).withCaseName(pair.name()))));
        add(
                Topics.COUPON_COMMANDS,
                "discounted",
                new RedeemCoupon(
                        APPLY_COUPON,
                        ORDER,
                        CUSTOMER,
                        null,
                        COUPON,
                        900_000,
                        List.of(
                                new CouponCommand.DiscountableLine(MARGAUX, "RED", 700_000, false),
                                new CouponCommand.DiscountableLine(
                                        new ProductId(id), null, 100_000, true))));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                "discounted",
                new CouponRedeemed(
                        APPLY_COUPON,
                        ORDER,
                        50_000,
                        null,
                        List.of(MARGAUX),
                        new PromoCodeTerms(
                                10,
                                50_000L,
                                new WineSelection(List.of(), List.of(MARGAUX)),
                                true)));
        add(
                Topics.ORDER_OUTCOMES,
                "discounted",
                new OrderCompleted(
                        ORDER,
                        3,
                        CUSTOMER,
                        priced,
                        COUPON,
                        800_000,
                        150_000,
                        650_000,
                        false,
                        AT,
                        null,
                        null,
                        null,
                        terms.withPromoCode(new PromoCodeTerms(10, null, WineSelection.ALL, false)),
                        List.of(MARGAUX),
                        null));
    }

    private void coupons() {
        add(
                Topics.COUPON_COMMANDS,
                new CheckCoupon(CHECK_COUPON, ORDER, CUSTOMER, MAILBOX_HASH, COUPON));
        add(
                Topics.COUPON_COMMANDS,
                new RedeemCoupon(
                        APPLY_COUPON, ORDER, CUSTOMER, MAILBOX_HASH, COUPON, 989_000, List.of()));
        add(
                Topics.COUPON_COMMANDS,
                "bare",
                new CheckCoupon(CHECK_COUPON, ORDER, CUSTOMER, null, COUPON));
        add(
                Topics.COUPON_COMMANDS,
                "bare",
                new RedeemCoupon(APPLY_COUPON, ORDER, CUSTOMER, null, COUPON, 989_000, List.of()));
        add(Topics.COUPON_COMMANDS, new ReturnCoupon(UNDO_APPLY_COUPON, ORDER, COUPON));

        add(Topics.ORCHESTRATOR_REPLIES, new CouponChecked(CHECK_COUPON, ORDER));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                new CouponRedeemed(APPLY_COUPON, ORDER, 50_000, null, null, null));
        add(
                Topics.ORCHESTRATOR_REPLIES,
                new CouponRejected(APPLY_COUPON, ORDER, PromoCodeProblem.NOT_OWNER));
        add(Topics.ORCHESTRATOR_REPLIES, new CouponReturned(UNDO_APPLY_COUPON, ORDER));

        add(
                Topics.COUPON_EVENTS,
                new CouponAssigned(CAMPAIGN, CUSTOMER, 2, COUPON, "봄맞이 할인", true, LATER, AT));
        add(
                Topics.COUPON_EVENTS,
                new CouponWaitlisted(CAMPAIGN, CUSTOMER, 1, 5_000_000_000L, "봄맞이 할인", AT));
        add(
                Topics.COUPON_EVENTS,
                "moved",
                new CouponWaitlisted(CAMPAIGN, CUSTOMER, 2, 7, null, AT));
        add(
                Topics.COUPON_EVENTS,
                new CouponWaitlistLeft(CAMPAIGN, CUSTOMER, 3, "봄맞이 할인", true, AT));
        add(Topics.COUPON_EVENTS, new CouponRevoked(CAMPAIGN, CUSTOMER, 4, "봄맞이 할인", AT));
    }

    private void settings() {
        add(
                Topics.ORDER_SETTINGS,
                SettingsChanged.of(7, "{\"version\":7,\"vat\":{\"percent\":10}}"));
        add(
                Topics.ORDER_SETTINGS,
                "bankAccount",
                SettingsChanged.of(8, "{\"version\":8}")
                        .with(
                                new SettingsChanged.NewBankAccount(
                                        "Bank", "123", "Cave", "Kim", AT)));
        add(
                Topics.ORDER_SETTINGS,
                "suspendedAccount",
                SettingsChanged.of(9, "{\"version\":9}").withBankAccountSuspendedAt(AT));
    }

    private void users() {
        var accountState =
                new AccountState(
                        List.of(new CustomerGroupId(id(90))),
                        true,
                        false,
                        new MarketingDecision(true, AT, true, "unsubscribeToken"));
        add(
                Topics.USER_EVENTS,
                new CustomerRegistered(
                        CUSTOMER, 1, "sommelier@example.com", "김소믈리에", "ko", AT, accountState));
        add(
                Topics.USER_EVENTS,
                new CustomerChanged(
                        CUSTOMER,
                        2,
                        "sommelier@example.com",
                        "Kim Sommelier",
                        "en",
                        AT,
                        new AccountState(List.of(), false, false, null)));
        add(
                Topics.USER_EVENTS,
                "minor",
                new CustomerChanged(
                        CUSTOMER,
                        2,
                        "sommelier@example.com",
                        "Kim Sommelier",
                        "en",
                        AT,
                        new AccountState(List.of(), false, false, null, true, null, null)));
        add(
                Topics.USER_EVENTS,
                "blocked",
                new CustomerChanged(
                        CUSTOMER,
                        2,
                        "sommelier@example.com",
                        "Kim Sommelier",
                        "en",
                        AT,
                        new AccountState(List.of(), false, false, null, null, MAILBOX_HASH, null)));
        add(
                Topics.USER_EVENTS,
                "guest",
                new CustomerChanged(
                        CUSTOMER,
                        2,
                        "sommelier@example.com",
                        "Kim Sommelier",
                        "en",
                        AT,
                        new AccountState(List.of(), false, true, null, null, null, true)));
        add(Topics.USER_EVENTS, new UserEvent.GuestEmailCorrected(CUSTOMER, 2, MAILBOX_HASH, AT));
        add(Topics.USER_EVENTS, new CustomerBecameVip(CUSTOMER, 3, ORDER, AT));
        add(Topics.USER_EVENTS, new CustomerDeleted(CUSTOMER, 4, AT));
        add(
                Topics.USER_EVENTS,
                "contact",
                new CustomerDeleted(
                        CUSTOMER,
                        4,
                        AT,
                        new Contact("sommelier@example.com", "Kim Sommelier", "en")));
        add(
                Topics.USER_EVENTS,
                "sendConfirmation",
                new CustomerDeleted(
                        CUSTOMER,
                        4,
                        AT,
                        new Contact("sommelier@example.com", "Kim Sommelier", "en"),
                        true));
        links(Topics.USER_LINKS);
        add(Topics.ORDER_INVOLVEMENTS, new StaffInvolved(ORDER.value(), AT));
    }

    private void links(Topic<LinkRequest> topic) {
        add(
                topic,
                new EmailConfirmationRequested(
                        CUSTOMER,
                        3,
                        "new@example.com",
                        "sommelier@example.com",
                        "en",
                        "oneTimeToken",
                        AT));
        add(
                topic,
                "signUp",
                new EmailConfirmationRequested(
                        CUSTOMER, 1, "sommelier@example.com", null, "ko", "oneTimeToken", AT));
        add(
                topic,
                "taken",
                new EmailConfirmationRequested(
                        CUSTOMER,
                        1,
                        "sommelier@example.com",
                        null,
                        "ko",
                        "oneTimeToken",
                        AT,
                        true,
                        null));
        add(
                topic,
                "subscription",
                new EmailConfirmationRequested(
                        CUSTOMER,
                        0,
                        "sommelier@example.com",
                        null,
                        "ko",
                        "oneTimeToken",
                        AT,
                        null,
                        true));
        add(topic, new LinkRequest.ReminderRequested(CUSTOMER, 3, SALE, "STANDARD", AT));
        add(
                topic,
                new PasswordResetRequested(
                        CUSTOMER, 3, "sommelier@example.com", "en", "oneTimeToken", false, AT));
        add(
                topic,
                new LinkRequest.LoginLinkRequested(
                        CUSTOMER, 3, "sommelier@example.com", "en", "oneTimeToken", AT));
        add(topic, new LinkRequest.PasswordChanged(CUSTOMER, 3, "sommelier@example.com", "en", AT));
        add(topic, new LinkRequest.PasskeyAdded(CUSTOMER, 3, AT));
        add(
                topic,
                new LinkRequest.SecurityChangeMade(
                        CUSTOMER,
                        3,
                        "Kim",
                        SecurityChange.KEY_CREATED,
                        List.of("Till 1"),
                        List.of("CELLAR"),
                        null,
                        AT));
        add(
                topic,
                "roleRemoved",
                new LinkRequest.SecurityChangeMade(
                        CUSTOMER,
                        3,
                        "Kim",
                        SecurityChange.ROLE_REMOVED,
                        List.of("sommelier@example.com"),
                        List.of(),
                        new CustomerId(id(99)),
                        AT));
        add(
                topic,
                new StaffInvited(CUSTOMER, 3, "sommelier@example.com", "en", "oneTimeToken", AT));
        add(
                topic,
                new LinkRequest.AccountClaimRequested(
                        CUSTOMER, 3, "sommelier@example.com", "en", "oneTimeToken", true, AT));
    }

    private void invoices() {
        add(
                Topics.ORDER_INVOICES,
                "bare",
                new InvoiceIssued(
                        id(70),
                        "2026-00041",
                        InvoiceKind.INVOICE,
                        ORDER,
                        CUSTOMER,
                        989_000,
                        null,
                        AT));
        add(
                Topics.ORDER_INVOICES,
                new InvoiceIssued(
                        id(71),
                        "2026-00042",
                        InvoiceKind.CREDIT_NOTE,
                        ORDER,
                        CUSTOMER,
                        89_000,
                        "2026-00041",
                        LATER));
    }

    private <M extends Message> void add(Topic<? super M> topic, M message) {
        byGoldenFile.put(topic.name() + "/" + Topic.nameOf(message.getClass()), message);
    }

    private <M extends Message> void add(Topic<? super M> topic, String shape, M message) {
        byGoldenFile.put(
                topic.name() + "/" + Topic.nameOf(message.getClass()) + "." + shape, message);
    }

    private static CommandId command(String step) {
        return new CommandId(ORDER + "/" + step);
    }

    private static UUID id(int number) {
        return UUID.fromString("0199a0b0-0000-7000-8000-%012d".formatted(number));
    }
}
