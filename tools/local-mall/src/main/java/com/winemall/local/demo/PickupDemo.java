package com.winemall.local.demo;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.Customer;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// A new customer has her age checked, wins the only bottle of a release, pays, and collects it in
/// the store with a code.
public final class PickupDemo extends Demo {

    private static final String NAME = "Kim Seoyeon";
    private static final String PASSWORD = "a long secret";
    private static final long PRICE = 29_000;

    private static final Pattern CONFIRMATION = Pattern.compile("/confirm\\?token=([\\w.-]+)");
    private static final Pattern PICKUP_CODE = Pattern.compile("Pick-up code: (\\d+)");

    private final MailboxClient mailbox;
    private final Customer other;
    private final Settings settings;

    /// @param other the customer who is too late for the bottle
    /// @param settings the mall's settings
    public PickupDemo(
            MallClient mall,
            MailboxClient mailbox,
            String adminToken,
            Customer other,
            Settings settings,
            PrintWriter out) {
        super(mall, adminToken, out);
        this.mailbox = mailbox;
        this.other = other;
        this.settings = settings;
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        var offers = new OfferClient(mall, admin);
        var wine = offers.wine("Pick-up Cuvée", 1);
        // The end of an id is random.
        var address = "kim-" + wine.substring(wine.lastIndexOf('-') + 1) + "@example.com";

        step("%s signs up as %s.", NAME, address);
        haveAgeChecked(signUp(address), wine);
        // Tokens from before the check do not say that she is an adult.
        var customer = mall.login(address, PASSWORD);

        step("An administrator opens a release of one bottle.");
        var sale = offers.release("Pick-up", wine, 1, Map.of("price", PRICE));
        var order = win(sale, customer);
        pay(order, customer);

        step("Staff hand the bottle over in the store.");
        handOver(order, address);

        step("Order timeline:");
        readTimeline(order, customer);

        boolean passed = finish();
        showPages(address, sale, order);
        return passed;
    }

    /// @return her access token
    private String signUp(String address) throws InterruptedException {
        var user = Map.of("email", address, "password", PASSWORD, "name", NAME, "locale", "en");
        mall.post("/api/users", null, user).expect(201);
        var token = inEmail("confirmation email", address, CONFIRMATION);
        var unconfirmed = mall.login(address, PASSWORD);
        mall.post("/api/users/confirmations", unconfirmed, Map.of("token", token)).expect(204);
        var customer = mall.login(address, PASSWORD);
        var profile = get("/api/users/me", customer);
        printAndCheck(
                "logged in, address confirmed", "true", profile.get("emailConfirmed").asString());
        return customer;
    }

    /// What the shop's page `/adult-check` does in a browser.
    private void haveAgeChecked(String customer, String wine) {
        if (settings.adultCheck().equals("OFF")) {
            out.println("  age verification is off: see mall up --adult-check ORDER");
        } else {
            var lines = List.of(Map.of("productId", wine, "quantity", 1));
            printAndCheck(
                    "order before age verification",
                    "ADULT_CHECK_REQUIRED",
                    codeOf(mall.post("/api/orders", customer, Map.of("lines", lines))));
        }
        var user =
                mall.post("/api/users/me/identification", customer, Map.of("token", "tok_adult"))
                        .expect(200)
                        .body();
        printAndCheck("age verified by the simulator", "true", user.get("adult").asString());
    }

    /// @return the order's id
    private String win(String sale, String customer) throws InterruptedException {
        var path = "/api/sales/" + sale + "/entries";
        var entry = mall.post(path, customer, Map.of()).expect(201).body();
        printAndCheck("she enters the release", "ADMITTED", entry.get("outcome").asString());
        printAndCheck(
                "another customer enters",
                "SOLD_OUT",
                codeOf(mall.post(path, other.accessToken(), Map.of())));
        return entry.get("orderId").asString();
    }

    private void pay(String order, String customer) throws InterruptedException {
        var path = "/api/orders/" + order;
        await("bottle reserved", () -> statusAt(path, customer).equals("NOTPAYED"));
        retry(() -> mall.pay(path, customer, "tok_ok")).expect(200, 202);
        await("payment settled", () -> !statusAt(path, customer).equals("PAYING"));
        printAndCheck("order paid by card", "PREPARING", statusAt(path, customer));
    }

    private void handOver(String order, String address) throws InterruptedException {
        var path = "/api/orders/" + order;
        var ready = mall.post(path + "/readiness", admin, Map.of()).expect(200).body();
        printAndCheck("bottle taken to the store", "READY", ready.get("status").asString());
        var code = inEmail("email with the pick-up code", address, PICKUP_CODE);
        printAndCheck("customer with pick-up code " + code, NAME, customerOf(order, code));

        var collection = Map.of("code", code, "identityChecked", true);
        var collected = mall.post(path + "/collection", admin, collection).expect(200).body();
        printAndCheck(
                "identity checked, handed over", "COLLECTED", collected.get("status").asString());
        printAndCheck(
                "handed over again with this code",
                "WRONG_STATUS",
                codeOf(mall.post(path + "/collection", admin, collection)));
    }

    /// The name that staff compare with the identity document.
    private String customerOf(String order, String code) {
        return get("/api/pickups?code=" + code)
                .valueStream()
                .filter(ready -> ready.get("id").asString().equals(order))
                .map(ready -> "/api/users/" + ready.get("customerId").asString())
                .map(path -> get(path).get("name").asString())
                .findAny()
                .orElse("not found");
    }

    private void readTimeline(String order, String customer) throws InterruptedException {
        var path = "/api/orders/" + order + "/timeline";
        await("complete", () -> isCollected(timeline(path, customer)));
        var entries = timeline(path, customer);
        entries.forEach(entry -> out.println("  " + entry.get("detail").asString()));
        check("timeline up to the hand-over", isCollected(entries));
    }

    private List<JsonNode> timeline(String path, String customer) {
        return get(path, customer).valueStream().toList();
    }

    private static boolean isCollected(List<JsonNode> timeline) {
        return timeline.stream()
                .anyMatch(entry ->
                        entry.get("step").asString().equals("PICKUP")
                                && entry.get("outcome").asString().equals("DONE"));
    }

    private void showPages(String address, String sale, String order) {
        var shop = settings.ports().page(Port.GATEWAY);
        out.printf("As %s, password \"%s\":%n", address, PASSWORD);
        out.printf("  the order    %s/orders/%s%n", shop, order);
        out.printf("  the release  %s/sales/%s%n", shop, sale);
        out.printf("  age check    %s/adult-check%n", shop);
        out.printf("As %s, password \"%s\":%n", Administrator.EMAIL, Administrator.PASSWORD);
        out.printf("  the order    %s/console/orders/%s%n", shop, order);
        out.printf("  hand-over    %s/console/pickup%n", shop);
        out.printf("Her emails: %s%n%n", settings.ports().page(Port.MAILBOX));
    }

    /// Prints what was seen, and checks it.
    private void printAndCheck(String description, String expected, String actual) {
        out.printf("  %s: %s%n", description, actual);
        out.flush();
        check(description, expected, actual);
    }

    /// Waits for an email with this text.
    ///
    /// @return the text's first group
    private String inEmail(String description, String address, Pattern text)
            throws InterruptedException {
        await(description, () -> find(address, text).isPresent());
        return find(address, text).orElseThrow();
    }

    private Optional<String> find(String address, Pattern text) {
        return mailbox.to(address).stream()
                .flatMap(email -> text.matcher(email.text()).results())
                .map(match -> match.group(1))
                .findFirst();
    }

    private String statusAt(String path, String customer) {
        return get(path, customer).get("status").asString();
    }

    /// Why a request was rejected, or the status of its response.
    private static String codeOf(MallResponse response) {
        return response.body().path("code").asString("status " + response.status());
    }
}
