package com.winemall.local.command;

import com.winemall.local.client.Administrator;
import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.SignUpClient;
import com.winemall.local.components.Component;
import com.winemall.local.components.Components;
import com.winemall.local.components.JvmUsage;
import com.winemall.local.components.Limits;
import com.winemall.local.components.Settings;
import com.winemall.local.demo.AllocationDemo;
import com.winemall.local.demo.BallotDemo;
import com.winemall.local.demo.BotsDemo;
import com.winemall.local.demo.CouponDemo;
import com.winemall.local.demo.InvoicesDemo;
import com.winemall.local.demo.OrderDemo;
import com.winemall.local.demo.PickupDemo;
import com.winemall.local.demo.PosDemo;
import com.winemall.local.demo.ReleaseDemo;
import com.winemall.local.demo.ReplenishmentDemo;
import com.winemall.local.demo.SoakDemo;
import com.winemall.local.demo.VerifyBallotScript;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Customers order a wine until it is sold out; then the result is checked.
@Command(
        name = "demo",
        description = {
            "Run a demo and verify the result. By default, 200 customers "
                    + "compete for 100 bottles, half of the winners pay, and the unpaid"
                    + " bottles go to customers who missed out.",
            "Uses a short payment window and wide limits while it runs.",
            "With --gateway it runs against another mall and does not change its settings."
        })
public final class DemoCommand implements Callable<Integer> {

    /// Long enough for all customers of the sale to get a response, and for the admitted to pay, on
    /// a slow machine.
    private static final Duration RELEASE_PAYMENT_WINDOW = Duration.ofMinutes(3);

    @Option(names = "--gateway", description = "Gateway URL of another mall.")
    @Nullable URI gateway;

    @Option(
            names = "--mailbox",
            description = "Mailbox URL, with --gateway (default: ${DEFAULT-VALUE}).")
    URI mailbox = Ports.STANDARD.address(Port.MAILBOX);

    @Option(
            names = "--payments",
            description = "Payment simulator URL, with --gateway (default: ${DEFAULT-VALUE}).")
    URI payments = Ports.STANDARD.address(Port.PAYMENTS);

    @Option(
            names = "--payment-window",
            description = "The other mall's payment window, with --gateway (default: 5m).")
    Duration paymentWindow = Settings.DEFAULT.paymentWindow();

    @Option(
            names = "--admin-email",
            defaultValue = "${env:WINEMALL_ADMIN_EMAIL:-" + Administrator.EMAIL + "}",
            description =
                    "Administrator email address, with --gateway (default: WINEMALL_ADMIN_EMAIL).")
    String adminEmail = Administrator.EMAIL;

    @Option(
            names = "--admin-password",
            defaultValue = "${env:WINEMALL_ADMIN_PASSWORD:-" + Administrator.PASSWORD + "}",
            description = "Administrator password (default: WINEMALL_ADMIN_PASSWORD).")
    String adminPassword = Administrator.PASSWORD;

    @Spec CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (gateway != null) {
            var mall = new MallClient(gateway);
            var token = mall.login(adminEmail, adminPassword);
            return verdict(run(mall, token, new SignUpClient(mall)::create, paymentWindow));
        }
        var context = Context.current();
        var token = context.adminToken();
        var ports = context.ports();
        mailbox = ports.address(Port.MAILBOX);
        payments = ports.address(Port.PAYMENTS);
        boolean passed;
        try (var settings = DemoSettings.withShortWindow(context, out())) {
            passed =
                    run(
                            context.mall(),
                            token,
                            new CustomerFactory(ports, token)::create,
                            settings.paymentWindow());
        }
        int code = verdict(passed);
        out().println("Inject faults while customers order: " + ports.page(Port.FAULTS));
        return code;
    }

    private boolean run(
            MallClient mall,
            String adminToken,
            IntFunction<List<Customer>> customers,
            Duration window)
            throws InterruptedException {
        return new OrderDemo(
                        mall,
                        new MailboxClient(mailbox),
                        new LedgerClient(payments),
                        adminToken,
                        customers,
                        window,
                        out())
                .run();
    }

    @Command(
            description =
                    "An advertised wine sells out. Ads pause and one supplier order "
                            + "is placed. Despite failures and partial and duplicate "
                            + "deliveries, backorders are filled and ads resume.")
    int replenishment() throws InterruptedException {
        return withWideLimits(context ->
                new ReplenishmentDemo(context.ports(), context.mall(), context.adminToken(), out())
                        .run());
    }

    @Command(
            description =
                    "5,000 customers each enter a 100-bottle release twice in the "
                            + "same second. Half of the winners pay, and the rest of the stock "
                            + "goes to the waitlist in order.")
    int release() throws InterruptedException {
        var context = Context.current();
        var admin = context.adminToken();
        boolean passed;
        try (var settings = DemoSettings.withWindow(context, RELEASE_PAYMENT_WINDOW, out())) {
            passed =
                    new ReleaseDemo(
                                    context.ports(),
                                    context.mall(),
                                    admin,
                                    settings.paymentWindow(),
                                    out())
                            .run();
        }
        return verdict(passed);
    }

    @Command(
            description =
                    "3,000 customers each claim one of 500 coupons twice in the same "
                            + "second. Then 200 are added and 100 returned, and these go to the"
                            + " waitlist in order.")
    int coupons() throws InterruptedException {
        return withWideLimits(context ->
                new CouponDemo(context.ports(), context.mall(), context.adminToken(), out()).run());
    }

    @Command(
            description =
                    "A new customer verifies her age, wins the only bottle in a "
                            + "release, pays, and picks it up in store with a code.")
    int pickup() throws InterruptedException {
        return withWideLimits(context -> {
            var admin = context.adminToken();
            return new PickupDemo(
                            context.mall(),
                            new MailboxClient(context.ports().address(Port.MAILBOX)),
                            admin,
                            new CustomerFactory(context.ports(), admin).create(1).getFirst(),
                            context.settings(),
                            out())
                    .run();
        });
    }

    @Command(
            description =
                    "300 bottles are allocated among 500 customers. Some order, some "
                            + "do not respond or leave, and order-service is killed. The "
                            + "remaining bottles fill requests in order.")
    int allocation() throws InterruptedException {
        return withWideLimits(context ->
                new AllocationDemo(
                                context.ports(),
                                context.mall(),
                                new MailboxClient(context.ports().address(Port.MAILBOX)),
                                context.adminToken(),
                                () -> crash(context, "order-service"),
                                out())
                        .run());
    }

    @Command(
            description =
                    "200 people and a script with 200 fresh accounts compete for 50 "
                            + "bottles, without and with safeguards; each admission log is "
                            + "verified. Finally, the script exhausts its per-client quotas and"
                            + " Redis is flushed. Uses production rate limits while it runs.")
    int bots() throws InterruptedException, IOException {
        var context = Context.current();
        var verifier = context.home().project().resolve("docs/reference/VerifyAdmissions.java");
        var admin = context.adminToken();
        boolean passed;
        try (var _ = DemoSettings.withLimits(context, Limits.PRODUCTION, out())) {
            passed = new BotsDemo(context.ports(), admin, verifier, out()).run();
        }
        return verdict(passed);
    }

    @Command(
            description =
                    "A point of sale (POS) sells through an API key while 200 "
                            + "customers order the same wine; some pay in the store, and "
                            + "product-service is killed. No bottle is handed over twice.")
    int pos() throws InterruptedException {
        return withWideLimits(context -> {
            Runnable crash = () -> crash(context, "product-service");
            return new PosDemo(context.ports(), context.mall(), context.adminToken(), crash, out())
                    .run();
        });
    }

    @Command(
            description =
                    "200 customers pay by transfer, the bank statement is uploaded "
                            + "twice, some are refunded, and order-service is killed while it "
                            + "issues the invoices. Invoice numbers stay gapless.")
    int invoices() throws InterruptedException {
        return withWideLimits(context -> {
            Runnable crash = () -> crash(context, "order-service");
            return new InvoicesDemo(
                            context.ports(), context.mall(), context.adminToken(), crash, out())
                    .run();
        });
    }

    @Command(
            description =
                    "300 customers enter a ballot of three wines. Redis is flushed, "
                            + "the beacon is down at first, and order-service is killed during "
                            + "the draw. The orders must match the verifier's result. Requires "
                            + "Node.js.")
    int ballot() throws InterruptedException, IOException, SQLException {
        if (!VerifyBallotScript.canRun()) {
            throw new CommandFailedException(
                    "The ballot verifier requires Node.js 26 or newer. Install it first.");
        }
        try (var settings = wideLimits()) {
            var context = settings.context();
            var instances = context.components().instances("order-service");
            return verdict(
                    new BallotDemo(
                                    context.ports(),
                                    context.mall(),
                                    context.adminToken(),
                                    new VerifyBallotScript(context.home().project()),
                                    () -> instances.forEach(Component::kill),
                                    () -> instances.forEach(it -> restart(context, it)),
                                    out())
                            .run());
        }
    }

    @Command(
            description =
                    "Soak test: customers and staff use the shop for half an hour, "
                            + "and a server or a second instance is killed every three minutes."
                            + " Checks that the audit passes and that the other instances leak "
                            + "no memory, threads or connections. Requires Linux.")
    int soak(
            @Option(
                            names = "--rounds",
                            defaultValue = "10",
                            description =
                                    "Number of three-minute rounds (default: ${DEFAULT-VALUE}).")
                    int rounds)
            throws InterruptedException {
        if (extraInstancesOf(Context.current()).isEmpty()
                || rounds < SoakDemo.ROUNDS_MIN
                || !JvmUsage.isAvailable()) {
            throw new CommandFailedException(
                    "This demo needs Linux, at least %d rounds, and %s"
                            .formatted(
                                    SoakDemo.ROUNDS_MIN, Invocation.command("up --instances 2")));
        }
        return withWideLimits(context -> {
            var extraInstances = extraInstancesOf(context);
            var servers =
                    Stream.of("kafka", "postgres", "redis", "payments").map(context::component);
            var victims = Stream.concat(servers, extraInstances.stream()).toList();
            var survivors =
                    context.components().services().stream()
                            .filter(it -> !extraInstances.contains(it))
                            .toList();
            return new SoakDemo(
                            context.ports(),
                            context.mall(),
                            context.adminToken(),
                            victims,
                            survivors,
                            component -> crash(context, component.name()),
                            out())
                    .run(rounds);
        });
    }

    private static List<Component> extraInstancesOf(Context context) {
        return Components.scalable().stream()
                .flatMap(service -> context.components().instances(service).stream().skip(1))
                .toList();
    }

    /// Runs a demo, and returns the exit code.
    private int withWideLimits(DemoRun demo) throws InterruptedException {
        boolean passed;
        try (var settings = wideLimits()) {
            passed = demo.passesIn(settings.context());
        }
        return verdict(passed);
    }

    private DemoSettings wideLimits() {
        return DemoSettings.withLimits(Context.current(), Limits.WIDE, out());
    }

    private interface DemoRun {

        boolean passesIn(Context context) throws InterruptedException;
    }

    /// Kills a component, and returns when it runs again.
    private void crash(Context context, String name) {
        var component = context.component(name);
        component.kill();
        restart(context, component);
    }

    private void restart(Context context, Component component) {
        component.start();
        new ComponentStarter(context.home(), out()).start(context.sameProcess(component));
    }

    /// Prints whether all checks hold.
    ///
    /// @return the exit code
    private int verdict(boolean passed) {
        out().println(passed ? "All checks passed." : "At least one check failed.");
        return passed ? 0 : 1;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
