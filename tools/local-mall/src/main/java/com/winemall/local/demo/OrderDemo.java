package com.winemall.local.demo;

import static java.util.stream.Collectors.toSet;

import com.winemall.local.client.Customer;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// 200 customers order one of 100 bottles at the same moment. Half of those who get one pay. The
/// bottles of the others return to stock when their payment window ends; the customers who missed
/// out get an email, and some of them buy.
///
/// Takes as long as the payment window.
public final class OrderDemo extends Demo {

    private static final int CUSTOMERS = 200;
    private static final int UNITS = 100;
    private static final int PAYERS = 50;

    private static final int LOSERS = CUSTOMERS - UNITS;
    private static final int UNPAID = UNITS - PAYERS;
    private static final int EMAILS = 2 * CUSTOMERS + 2 * UNPAID;

    private final MailboxClient mailbox;
    private final LedgerClient ledger;
    private final IntFunction<List<Customer>> customers;
    private final Duration window;

    /// @param customers a factory for the given number of users
    /// @param window the payment window
    public OrderDemo(
            MallClient mall,
            MailboxClient mailbox,
            LedgerClient ledger,
            String adminToken,
            IntFunction<List<Customer>> customers,
            Duration window,
            PrintWriter out) {
        super(mall, adminToken, out);
        this.mailbox = mailbox;
        this.ledger = ledger;
        this.customers = customers;
        this.window = window;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        var wine = new OfferClient(mall, admin).wine("Demo Cuvée", UNITS);
        var cohort = new Cohort(mall, customers.apply(CUSTOMERS), out);

        placeOrders(cohort, wine);
        var winners = cohort.withOrderStatus("NOTPAYED");
        var losers = cohort.withOrderStatus("STOCK_OUT");

        var payers = winners.first(PAYERS);
        payHalf(payers);

        var unpaid = winners.without(payers);
        awaitExpiry(unpaid, wine);
        checkRestockEmails(losers);

        var buyers = losers.first(UNPAID);
        buyRestocked(buyers, wine);

        step("All customers get an email with the outcome.");
        await(
                "all paying customers are notified",
                () -> payersReceived(buyers, "ORDER_PAID", "OUT_OF_STOCK", "RESTOCK") == UNPAID);
        // A customer who pays before the request to pay is sent does not get it.
        long expected =
                EMAILS
                        - received(payers, "ORDER_PAID")
                        - received(buyers, "ORDER_PAID", "OUT_OF_STOCK", "RESTOCK");
        await("all emails are sent", () -> emails(cohort) == expected);
        check(
                "paying customers with the right emails",
                PAYERS,
                payersReceived(payers, "ORDER_PAID"));
        check(
                "customers who did not pay, with the right emails",
                UNPAID,
                received(unpaid, "PAYMENT_REQUEST", "ORDER_TIMED_OUT"));
        check(
                "customers who missed out, then bought, with the right emails",
                UNPAID,
                payersReceived(buyers, "ORDER_PAID", "OUT_OF_STOCK", "RESTOCK"));
        check(
                "customers who missed out, with the right emails",
                LOSERS - UNPAID,
                received(losers.without(buyers), "OUT_OF_STOCK", "RESTOCK"));
        check("total emails", expected, emails(cohort));

        checkTotals(
                wine,
                paymentsOf(cohort, buyers),
                payers.total("PREPARING") + buyers.total("PREPARING"));
        return finish();
    }

    private void placeOrders(Cohort cohort, String wine) throws InterruptedException {
        step("%d customers order one of %d bottles.", CUSTOMERS, UNITS);
        cohort.orderConcurrently(wine);
        await("all orders are decided", cohort::isSettled);
        check("payments requested (NOTPAYED)", UNITS, cohort.count("NOTPAYED"));
        check("orders rejected (STOCK_OUT)", LOSERS, cohort.count("STOCK_OUT"));
        check("bottles reserved", UNITS, stock(wine, "held"));
    }

    private void payHalf(Cohort payers) throws InterruptedException {
        step("%d of the customers who got one pay.", payers.size());
        check("payments accepted", PAYERS, payers.payConcurrently());
        await("all payments are settled", payers::isSettled);
        check("orders paid (PREPARING)", PAYERS, payers.count("PREPARING"));
        check(
                "amount captured (minor units)",
                payers.total("PREPARING"),
                paymentsOf(payers).captured());
    }

    private void awaitExpiry(Cohort unpaid, String wine) throws InterruptedException {
        step("The other %d do not pay within %d s.", unpaid.size(), window.toSeconds());
        await("unpaid orders expire", window, () -> unpaid.hasNone("NOTPAYED"));
        check("orders expired (TIMEOUT)", UNPAID, unpaid.count("TIMEOUT"));
        await(
                "their stock is released",
                "bottles for sale again",
                UNPAID,
                () -> stock(wine, "available"));
    }

    private void checkRestockEmails(Cohort losers) throws InterruptedException {
        step("Customers who missed out get a back-in-stock email.");
        await(
                "emails are sent",
                "customers with exactly one restock email",
                LOSERS,
                () -> withOneRestockEmail(losers));
    }

    private void buyRestocked(Cohort buyers, String wine) throws InterruptedException {
        step("%d of them buy it.", buyers.size());
        buyers.orderConcurrently(wine);
        await("their orders are decided", buyers::isSettled);
        check("payments accepted, second round", UNPAID, buyers.payConcurrently());
        await("their payments are settled", buyers::isSettled);
        check("orders paid, second round (PREPARING)", UNPAID, buyers.count("PREPARING"));
    }

    private void checkTotals(String wine, LedgerClient.Totals payments, long paid) {
        check("total captured for PREPARING orders (minor units)", paid, payments.captured());
        check("authorised but not captured (minor units)", 0, payments.held());
        check("amount refunded (minor units)", 0, payments.refunded());
        checkStock(wine, 0);
    }

    /// Other customers, such as those of the fault injection page, may be paying at the same time.
    private LedgerClient.Totals paymentsOf(Cohort... cohorts) {
        return ledger.totalsOf(
                Stream.of(cohorts)
                        .flatMap(cohort -> cohort.orders().stream())
                        .map(Cohort.Order::id)
                        .collect(toSet()));
    }

    private long withOneRestockEmail(Cohort cohort) {
        return cohort.customers().stream()
                .filter(customer -> Collections.frequency(sent(customer.email()), "RESTOCK") == 1)
                .count();
    }

    /// Counts the emails in the mailbox to these customers, without those that confirm a new user's
    /// address.
    private long emails(Cohort cohort) {
        var addresses = cohort.customers().stream().map(Customer::email).collect(toSet());
        return mailbox.newest(2 * EMAILS).stream()
                .filter(email -> addresses.contains(email.to()))
                .filter(email -> !email.text().contains("/confirm?token="))
                .count();
    }
}
