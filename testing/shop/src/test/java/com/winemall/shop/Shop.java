package com.winemall.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.country.Country;
import com.winemall.local.wines.SampleShop;
import com.winemall.test.TestClock;
import java.io.PrintWriter;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.springframework.context.ApplicationContext;

/// The real shop, like a new local mall without its sample orders and navigation bar: the seven
/// services with the sample wines and the sample release, and simulators of the outside providers.
/// Tests use it through its gateway, and let its time pass.
public final class Shop implements AutoCloseable {

    /// Most results come within a second. This is for a busy machine.
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private final Programs programs = new Programs();
    private final Caches caches = programs.caches();
    private final MallClient gateway = new MallClient(programs.address("gateway")).withRetries();
    private final AtomicInteger networks = new AtomicInteger();
    private final Merchant merchant =
            new Merchant(this, Login.recent(gateway, Administrator.EMAIL, Administrator.PASSWORD));

    Shop() {
        var out = new PrintWriter(System.out, true);
        new SampleShop(gateway, merchant.login().token(), Country.KOREA, TestClock.RUNNING, out)
                .fill();
    }

    /// Waits for a result that the services reach by their messages and polling jobs.
    public static ConditionFactory eventually() {
        return await().atMost(TIMEOUT).pollInSameThread();
    }

    /// The address that customers open in a browser.
    public URI url() {
        return programs.shopUrl();
    }

    /// A client that retries a request after its `Retry-After`, as the frontend does.
    public MallClient gateway() {
        return gateway;
    }

    public Merchant merchant() {
        return merchant;
    }

    /// The services behind the gateway, by name.
    public Map<String, ApplicationContext> services() {
        return programs.services();
    }

    public Caches caches() {
        return caches;
    }

    public Instant now() {
        return TestClock.now();
    }

    /// Lets time pass for the whole shop, and runs the polling jobs that become due.
    public void advanceClock(Duration by) {
        TestClock.RUNNING.advance(by);
    }

    /// Like [#advanceClock], up to a time.
    public void advanceClockTo(Instant time) {
        TestClock.RUNNING.advanceTo(time);
    }

    /// Returns a new customer whose address is confirmed.
    public Shopper newShopper() {
        return newShoppers(1).getFirst();
    }

    public Shopper newShopper(String name) {
        return newShoppers(Map.of("count", 1, "name", name)).getFirst();
    }

    /// Returns a customer who has had this name and language from the start. A later change would
    /// reach notification-service by itself, and could be overtaken by the customer's first email.
    public Shopper newShopper(String name, String language) {
        return newShoppers(Map.of("count", 1, "name", name, "locale", language)).getFirst();
    }

    public List<Shopper> newShoppers(int count) {
        return newShoppers(Map.of("count", count));
    }

    /// Creates customers through the call that the local mall has for load tests, because each
    /// sign-up would hash a password.
    private List<Shopper> newShoppers(Map<String, ?> wanted) {
        return new MallClient(programs.address("user-service"))
                .post("/local/users", merchant.login().token(), wanted).expect(201).list().stream()
                        .map(user ->
                                new Login(
                                        gateway,
                                        user.get("email").asString(),
                                        user.get("password").asString(),
                                        user.get("accessToken").asString()))
                        .map(login -> new Shopper(this, login))
                        .toList();
    }

    /// Returns the customer who has signed up with this address and password.
    public Shopper shopper(String address, String password) {
        return new Shopper(this, new Login(gateway, address, password));
    }

    /// Returns a client on a network of its own, which shares no limit with other tests.
    public MallClient newNetwork() {
        var address = InetAddress.ofLiteral("127.0.1." + networks.incrementAndGet());
        return new MallClient(programs.address("gateway"), address).withRetries();
    }

    /// Returns a guest whose session lasts for as long as an access token.
    public Shopper guest(String address, MallClient network) {
        return guest(address, network, new CookieManager());
    }

    public Shopper guest(String address, MallClient network, CookieManager browser) {
        var token =
                network.openSession(
                        browser,
                        "/api/session/guest",
                        Map.of("email", address, "name", "Guest Roe", "locale", "en"));
        return new Shopper(this, new Login(network, address, "", token));
    }

    /// Proves an address that has no account with a login link, and returns the new account.
    public Shopper signUpWithLink(String address) {
        return signUpWithLink(address, new CookieManager());
    }

    public Shopper signUpWithLink(String address, CookieManager browser) {
        gateway.post("/api/auth/login-links", null, Map.of("email", address, "locale", "en"))
                .expect(202);
        var link =
                Map.of(
                        "token",
                        awaitToken(address, "/login-link"),
                        "signUp",
                        Map.of("name", "Owner Roe", "locale", "en"));
        return new Shopper(
                this,
                new Login(
                        gateway,
                        address,
                        "",
                        gateway.openSession(browser, "/api/session/login-link", link)));
    }

    /// The emails that have reached the simulator of Amazon SES.
    public MailboxClient mailbox() {
        return new MailboxClient(programs.address("mailbox"));
    }

    /// The sums of all payments, as the payment provider knows them.
    public LedgerClient.Totals ledger() {
        return new LedgerClient(programs.address("payments")).totals();
    }

    /// @param name the simulator: `mailbox`, `supplier`, `payments` or `beacon`
    public MallClient simulator(String name) {
        return new MallClient(programs.address(name));
    }

    /// Waits until an email of each of these kinds has been sent to an address.
    ///
    /// @param kinds names of notification-service's `EmailKind`
    public void awaitEmails(String address, String... kinds) {
        eventually().untilAsserted(() -> assertThat(emailsTo(address)).contains(kinds));
    }

    /// Waits for an email with a link to a page, and returns the newest such link.
    public String awaitLink(String address, String path) {
        var link = Pattern.compile(Pattern.quote(url() + path) + "[^\\s)>]*");
        return eventually()
                .until(
                        () ->
                                mailbox().to(address).stream()
                                        .flatMap(email -> link.matcher(email.text()).results())
                                        .map(MatchResult::group)
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /// Like [#awaitLink], but returns only the link's token.
    public String awaitToken(String address, String path) {
        return awaitLink(address, path).split("token=", 2)[1];
    }

    /// Logs in, and confirms the address with the newest link that was sent to it.
    public void confirmAddress(String address, String password) {
        var link = Map.of("token", awaitToken(address, "/confirm"));
        gateway.post("/api/users/confirmations", gateway.login(address, password), link)
                .expect(204);
    }

    /// Returns the kinds of the emails that were sent to an address.
    public List<String> emailsTo(String address) {
        return merchant.read("/api/notifications?size=100&recipient=" + address)
                .get("content")
                .valueStream()
                .filter(email -> email.get("status").asString().equals("SENT"))
                .map(email -> email.get("kind").asString())
                .toList();
    }

    /// Waits until all rules of the shop's audit hold. The audit compares the services' databases
    /// with each other, with Redis and with the payment provider.
    public void assertAuditHolds() {
        eventually()
                .untilAsserted(() ->
                        assertThat(merchant.login().get("/api/audit").brokenRules()).isEmpty());
    }

    @Override
    public void close() {
        programs.close();
    }
}
