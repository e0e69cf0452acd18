package com.winemall.order.providers.stripe;

import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.model.StripeCollection;
import com.stripe.model.StripeObject;
import com.stripe.net.RequestOptions;
import com.stripe.param.DisputeListParams;
import com.stripe.param.EventListParams;
import com.stripe.param.PaymentIntentConfirmParams;
import com.stripe.param.PaymentIntentCreateParams;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.ProviderGuard;
import com.winemall.order.providers.stripe.StripePacer.Lane;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.Providers;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.settings.payment.OnlineMethod;
import com.winemall.starter.secret.Secret;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/// The adapter for [Stripe](https://docs.stripe.com/api). The customer's browser sends the payment
/// method to Stripe, and this service authorises the order's amount with it. Stripe's own payment
/// page is not used, because it authorises by itself, and stays open for at least half an hour,
/// which is longer than an order holds its wine.
///
/// An order has one open PaymentIntent. If the order's total changes, that PaymentIntent is
/// cancelled before the next one is created.
@Component
@ConditionalOnProperty(name = Providers.PAYMENTS, havingValue = "STRIPE")
class StripeProvider implements PaymentProvider {

    private static final String SETTINGS = "winemall.payments.stripe.";
    private static final long PAGE_SIZE_MAX = 100;

    private final StripeApiClient client;
    private final String shop;
    private final String publishableKey;
    private final String webhookSecret;
    private final Supplier<PaymentMode> mode;
    private final CurrentSettings currentSettings;
    private final Purchase.Lookup purchases;
    private final Clock clock;

    /// @throws InvalidSettingException if a setting without a default is missing, or does not suit
    ///   the shop
    StripeProvider(
            StripeSettings settings,
            ShopUrl shop,
            CurrentSettings currentSettings,
            Supplier<PaymentMode> mode,
            Purchase.Lookup purchases,
            ProviderGuard guard,
            Clock clock) {
        this.mode = mode;
        this.currentSettings = currentSettings;
        this.purchases = purchases;
        this.clock = clock;
        this.shop =
                InvalidSettingException.require(
                        "winemall.shop.url", shop.url(), "Set it to https:// and the shop's host");
        this.publishableKey = require("publishable-key", settings.publishableKey());
        this.webhookSecret = require("webhook-secret", Secret.valueOf(settings.webhookSecret()));
        var secretKey = require("secret-key", Secret.valueOf(settings.secretKey()));
        requireMode("secret-key", secretKey, mode.get());
        requireMode("publishable-key", publishableKey, mode.get());
        StripeAmounts.requireChargeable(mode.get().currency());
        this.client = new StripeApiClient(settings, secretKey, guard);
    }

    @Override
    public boolean canCharge(String currency) {
        return StripeAmounts.isChargeable(currency);
    }

    private static void requireMode(String setting, String key, PaymentMode mode) {
        if (key.contains("_test_") != mode.test()) {
            throw new InvalidSettingException(
                    SETTINGS + setting,
                    mode.test() ? "is a live key" : "is a test key",
                    "Use test keys with winemall.shop.trial=true, and live keys without it");
        }
    }

    private static String require(String setting, @Nullable String value) {
        return InvalidSettingException.require(
                SETTINGS + setting,
                value,
                "Copy it from Stripe's dashboard, see docs/operations/payments.md");
    }

    /// Sends the browser to a page of the shop, because only Stripe's script can ask for the card.
    @Override
    public BeginResponse begin(Charge charge, URI returnTo) {
        var methods = methodsFor(charge);
        return new PaymentPage(
                URI.create("/pay/" + charge.orderId()),
                Map.of(
                        "provider",
                        "STRIPE",
                        "publishableKey",
                        publishableKey,
                        "currency",
                        currency(),
                        "amount",
                        Long.toString(amountOf(charge)),
                        "paymentMethodTypes",
                        String.join(",", methods.types()),
                        "captureMethod",
                        methods.captureMethod().getValue()));
    }

    private StripeMethods methodsFor(Charge charge) {
        var methods = methodsOfShop();
        return methods.offered().contains(OnlineMethod.KLARNA)
                        && purchases.of(charge.orderId()).shipsLate(clock.instant())
                ? methods.withoutKlarna()
                : methods;
    }

    private StripeMethods methodsOfShop() {
        return new StripeMethods(
                currentSettings.get().paymentMethods().onlineMethodsIn(mode.get().currency()));
    }

    private String currency() {
        return mode.get().currency().toLowerCase(Locale.ROOT);
    }

    private long amountOf(Charge charge) {
        return StripeAmounts.toStripe(charge.amount(), mode.get().currency());
    }

    @Override
    public OpenResponse open(Charge charge, PaymentToken token) {
        try {
            var earlier =
                    Optional.ofNullable(charge.reference())
                            .flatMap(id -> retrieve(Lane.OTHER, id))
                            .map(intent -> cancelIfOutdated(intent, charge))
                            .filter(intent -> !intent.getStatus().equals("canceled"))
                            .orElse(null);
            if (earlier == null) {
                return new Opened(create(charge));
            }
            return isReturn(token)
                    ? new Decided(authorization(earlier, charge))
                    : new Opened(earlier.getId());
        } catch (StripeApiClient.CallFailedException e) {
            return e.authorization() instanceof NotProcessed it ? it : new NotProcessed(e.reason());
        }
    }

    /// Cancels the PaymentIntent of an earlier attempt if it has another amount, because the
    /// customer may still be approving it at the bank's page, or the card may be authorised
    /// already.
    private PaymentIntent cancelIfOutdated(PaymentIntent earlier, Charge charge) {
        var isSame =
                earlier.getAmount() == amountOf(charge) && earlier.getCurrency().equals(currency());
        return isSame && !hasOtherMethods(earlier, charge)
                ? earlier
                : cancel(Lane.OTHER, earlier.getId());
    }

    /// Returns whether the offered methods have changed since this PaymentIntent was created. One
    /// that the customer is approving, or has approved, is kept.
    private boolean hasOtherMethods(PaymentIntent intent, Charge charge) {
        var allowed = intent.getAllowedPaymentMethodTypes();
        return intent.getStatus().equals("requires_payment_method")
                && allowed != null
                && !Set.copyOf(allowed).equals(Set.copyOf(methodsFor(charge).types()));
    }

    private String create(Charge charge) {
        var params =
                PaymentIntentCreateParams.builder()
                        .setAmount(amountOf(charge))
                        .setCurrency(currency())
                        .setDescription(
                                currentSettings.get().branding().name()
                                        + " "
                                        + charge.orderId().number())
                        .putMetadata(StripeEventParser.ORDER, charge.orderId().toString());
        methodsFor(charge).applyTo(params);
        var key = key(charge.orderId() + "/payment/" + charge.attempt());
        return client.send(
                        Lane.CREATE, stripe -> stripe.paymentIntents().create(params.build(), key))
                .getId();
    }

    /// @param token a confirmation token or a payment method from the customer's browser; or the id
    ///   of a PaymentIntent, if the customer comes back from the bank's page
    @Override
    public Authorization authorize(Charge charge, PaymentToken token) {
        try {
            var intent = isReturn(token) ? current(charge) : confirm(charge, token.value());
            return authorization(intent, charge);
        } catch (StripeApiClient.CallFailedException e) {
            return e.isReplayedServerError() ? afterServerError(charge) : e.authorization();
        }
    }

    private static boolean isReturn(PaymentToken token) {
        return token.value().startsWith("pi_");
    }

    private PaymentIntent current(Charge charge) {
        return client.send(Lane.OTHER, stripe -> stripe.paymentIntents().retrieve(idOf(charge)));
    }

    /// Ends an attempt that no retry can complete, unless it has had an effect. Stripe may still
    /// recover it, but the next attempt uses the same PaymentIntent, which can be paid only once.
    private Authorization afterServerError(Charge charge) {
        try {
            var result = authorization(current(charge), charge);
            return result instanceof Declined ? new NotProcessed("server error") : result;
        } catch (StripeApiClient.CallFailedException e) {
            return new Unknown(e.reason());
        }
    }

    private Authorization authorization(PaymentIntent intent, Charge charge) {
        if (intent.getAmount() == amountOf(charge)) {
            return authorization(intent);
        }
        return switch (intent.getStatus()) {
            case "succeeded" -> new AmountMismatch();
            // The bank may still take the earlier total, so the customer must not pay again.
            case "processing" -> Unknown.PROCESSING;
            default -> new Rejected(AmountMismatch.REASON);
        };
    }

    private PaymentIntent confirm(Charge charge, String token) {
        var id = idOf(charge);
        var confirmation = confirmation(charge, token);
        // Without the key, a retry would send a declined card to the bank again, or restart 3-D
        // Secure. Capturing and cancelling need none, because an intent allows each only once.
        var key = key(id + "/confirm/" + charge.attempt());
        return client.intent(
                Lane.CONFIRM, stripe -> stripe.paymentIntents().confirm(id, confirmation, key));
    }

    private PaymentIntentConfirmParams confirmation(Charge charge, String token) {
        var params =
                PaymentIntentConfirmParams.builder()
                        .setReturnUrl(shop + "/pay/" + charge.orderId());
        if (token.startsWith("ctoken_")) {
            // By default, such a token leaves 3-D Secure to Stripe.js instead of a redirect.
            params.setConfirmationToken(token).setUseStripeSdk(false);
        } else {
            params.setPaymentMethod(token);
        }
        if (methodsOfShop().needPurchase()) {
            purchases
                    .of(charge.orderId())
                    .applyTo(params, mode.get().currency(), currentSettings.get().language());
        }
        return params.build();
    }

    private static Authorization authorization(PaymentIntent intent) {
        return switch (intent.getStatus()) {
            case "requires_capture" -> new Authorized(intent.getId());
            case "succeeded" -> new AutoCaptured(intent.getId());
            case "requires_action" -> {
                var redirect = intent.getNextAction().getRedirectToUrl();
                yield redirect == null
                        ? new Declined("the bank asks for what this shop cannot show")
                        : new ActionRequired(URI.create(redirect.getUrl()));
            }
            case "requires_payment_method", "requires_confirmation", "canceled" -> {
                var error = intent.getLastPaymentError();
                yield new Declined(
                        error == null || error.getMessage() == null
                                ? intent.getStatus()
                                : error.getMessage());
            }
            case "processing" -> Unknown.PROCESSING;
            default -> new Unknown(intent.getStatus());
        };
    }

    @Override
    public Capture capture(Charge charge) {
        try {
            var id = idOf(charge);
            var intent = client.intent(Lane.CAPTURE, stripe -> stripe.paymentIntents().capture(id));
            return switch (intent.getStatus()) {
                case "succeeded" -> new Captured();
                case "canceled" -> new CaptureRejected("the authorisation has ended");
                default -> new Unknown(intent.getStatus());
            };
        } catch (StripeApiClient.CallFailedException e) {
            return new Unknown(e.reason());
        }
    }

    @Override
    public VoidResponse voidAuthorization(Charge charge) {
        // A card is authorised only after the PaymentIntent's id is stored, so without an id there
        // is nothing to release.
        if (charge.reference() == null) {
            return new Voided();
        }
        try {
            var intent = cancel(Lane.BACKGROUND, charge.reference());
            return switch (intent.getStatus()) {
                case "canceled" -> new Voided();
                case "succeeded" -> new AlreadyCaptured();
                default -> new Unknown(intent.getStatus());
            };
        } catch (StripeApiClient.CallFailedException e) {
            return e.isMissing() ? new Voided() : new Unknown(e.reason());
        }
    }

    private PaymentIntent cancel(Lane lane, String id) {
        return client.intent(lane, stripe -> stripe.paymentIntents().cancel(id));
    }

    @Override
    public RefundResponse refund(Charge charge, RefundRequest request) {
        var params =
                RefundCreateParams.builder()
                        .setPaymentIntent(idOf(charge))
                        .setAmount(StripeAmounts.toStripe(request.amount(), mode.get().currency()))
                        .putMetadata(StripeResponseMapper.PART, request.name())
                        .putMetadata(StripeEventParser.ORDER, charge.orderId().toString())
                        .build();
        var key = key(charge.orderId() + "/refund/" + request.name());
        try {
            return StripeResponseMapper.refundResponse(
                    client.send(Lane.BACKGROUND, stripe -> stripe.refunds().create(params, key)));
        } catch (StripeApiClient.CallFailedException e) {
            if (!(e.authorization() instanceof Declined)) {
                return new Unknown(e.reason());
            }
            return switch (e.reason()) {
                case "charge_not_refundable", "resource_missing" -> new RefundFailed(e.reason());
                // This includes a payment that is disputed or already refunded. The next attempt
                // looks the payment up first, and finds that out.
                default -> new RefundRejected(e.reason());
            };
        }
    }

    @Override
    public IntentLookup find(Charge charge) {
        try {
            return Optional.ofNullable(charge.reference())
                    .flatMap(id -> retrieve(Lane.BACKGROUND, id))
                    .map(intent ->
                            StripeResponseMapper.intent(
                                    intent, refundsOf(intent), disputesOf(intent)))
                    .orElseGet(IntentNotFound::new);
        } catch (StripeApiClient.CallFailedException e) {
            return new Unknown(e.reason());
        }
    }

    @Override
    public CardLookup cardOf(Charge charge) {
        try {
            return new CardFound(
                    Optional.ofNullable(charge.reference())
                            .flatMap(id -> retrieve(Lane.BACKGROUND, id))
                            .map(PaymentIntent::getLatestChargeObject)
                            .map(paid -> paid.getPaymentMethodDetails())
                            .map(StripeResponseMapper::fingerprint)
                            .orElse(null));
        } catch (StripeApiClient.CallFailedException e) {
            return new Unknown(e.reason());
        }
    }

    /// A charge embeds only its ten latest refunds.
    private List<Refund> refundsOf(PaymentIntent intent) {
        var paid = intent.getLatestChargeObject();
        if (paid == null) {
            return List.of();
        }
        StripeCollection<Refund> page = paid.getRefunds();
        var refunds = new ArrayList<>(page.getData());
        while (page.getHasMore()) {
            var params =
                    RefundListParams.builder()
                            .setPaymentIntent(intent.getId())
                            .setStartingAfter(refunds.getLast().getId())
                            .setLimit(PAGE_SIZE_MAX)
                            .build();
            page = client.send(Lane.BACKGROUND, stripe -> stripe.refunds().list(params));
            refunds.addAll(page.getData());
        }
        return List.copyOf(refunds);
    }

    private List<com.stripe.model.Dispute> disputesOf(PaymentIntent intent) {
        var paid = intent.getLatestChargeObject();
        if (paid == null || !paid.getDisputed()) {
            return List.of();
        }
        var params = DisputeListParams.builder().setPaymentIntent(intent.getId()).build();
        return client.send(Lane.BACKGROUND, stripe -> stripe.disputes().list(params)).getData();
    }

    private static String idOf(Charge charge) {
        return Objects.requireNonNull(charge.reference(), "the payment was not opened");
    }

    /// @return empty if Stripe does not know it under our keys
    private Optional<PaymentIntent> retrieve(Lane lane, String id) {
        var params =
                PaymentIntentRetrieveParams.builder().addExpand("latest_charge.refunds").build();
        return retrieve(lane, stripe -> stripe.paymentIntents().retrieve(id, params));
    }

    private <T> Optional<T> retrieve(Lane lane, StripeApiClient.Call<T> call) {
        try {
            return Optional.of(client.send(lane, call));
        } catch (StripeApiClient.CallFailedException e) {
            if (e.isMissing()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static RequestOptions key(String key) {
        return RequestOptions.builder().setIdempotencyKey(key).build();
    }

    @Override
    public LedgerPage ledger(Instant from, Instant until, @Nullable String cursor) {
        var created =
                EventListParams.Created.builder()
                        .setGte(from.getEpochSecond())
                        .setLte(until.getEpochSecond())
                        .build();
        var params =
                EventListParams.builder()
                        .addAllType(StripeEventParser.LEDGER_EVENTS)
                        .setCreated(created)
                        .setLimit(PAGE_SIZE_MAX)
                        .setStartingAfter(cursor)
                        .build();
        try {
            var events = client.send(Lane.BACKGROUND, stripe -> stripe.events().list(params));
            var objects =
                    events.getData().stream()
                            .map(event -> event.getDataObjectDeserializer().getRawJson())
                            .toList();
            return new LedgerPage(
                    objects.stream().flatMap(it -> StripeEventParser.entry(it).stream()).toList(),
                    objects.stream()
                            .flatMap(it -> StripeEventParser.disputedIntentId(it).stream())
                            .distinct()
                            .flatMap(id ->
                                    StripeEventParser.orderOfIntent(id, this::jsonOf).stream())
                            .collect(Collectors.toSet()),
                    events.getHasMore() ? events.getData().getLast().getId() : null);
        } catch (StripeApiClient.CallFailedException e) {
            throw new LedgerUnavailableException(e.reason(), e.isKeyRejected());
        }
    }

    @Override
    public ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body) {
        try {
            return StripeEventParser.read(headers, body, webhookSecret, clock, this::jsonOf);
        } catch (StripeApiClient.CallFailedException e) {
            return new Unknown(e.reason());
        }
    }

    private Optional<String> jsonOf(String type, String id) {
        StripeApiClient.Call<StripeObject> call =
                switch (type) {
                    case "payment_intent" -> stripe -> stripe.paymentIntents().retrieve(id);
                    case "charge" -> stripe -> stripe.charges().retrieve(id);
                    case "refund" -> stripe -> stripe.refunds().retrieve(id);
                    case "dispute" -> stripe -> stripe.disputes().retrieve(id);
                    default -> null;
                };
        return call == null
                ? Optional.empty()
                : retrieve(Lane.BACKGROUND, call).map(it -> it.getLastResponse().body());
    }
}
