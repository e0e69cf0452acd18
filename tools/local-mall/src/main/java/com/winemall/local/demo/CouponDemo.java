package com.winemall.local.demo;

import static java.util.stream.Collectors.toSet;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.demo.RequestBurst.ClickResult;
import com.winemall.local.ports.Ports;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// 3,000 customers claim one of 500 coupons at the same moment, each twice. Then 200 coupons are
/// added and 100 returned: the waitlist gets them, in order.
public final class CouponDemo extends LocalDemo {

    private static final int CUSTOMERS = 3_000;
    private static final int COUPONS = 500;
    private static final int MORE = 200;
    private static final int RETURNED = 100;
    private static final int WAITLISTED = CUSTOMERS - COUPONS;
    private static final int SERVED = MORE + RETURNED;

    public CouponDemo(Ports ports, MallClient mall, String adminToken, PrintWriter out) {
        super(ports, mall, adminToken, out);
    }

    /// @return whether all checks hold
    public boolean run() throws InterruptedException {
        step("%,d customers and a campaign of %d coupons.", CUSTOMERS, COUPONS);
        var customers = newCustomers(CUSTOMERS);
        var campaign = new OfferClient(mall, admin).campaign("Flash sale", COUPONS);

        var burst = claimConcurrently(customers, campaign);
        var assigned = burst.withOutcome("ASSIGNED");
        var waiting = burst.withOutcome("WAITLISTED");

        addCoupons(campaign, waiting);
        returnCoupons(campaign, assigned, waiting);
        checkOneCouponEach(campaign, assigned, waiting);
        checkTotals(campaign);
        return finish();
    }

    private RequestBurst claimConcurrently(List<Customer> customers, String campaign)
            throws InterruptedException {
        step("All customers claim a coupon at the same time, each twice.");
        var burst = new RequestBurst(mall, "/api/coupon-campaigns/" + campaign + "/claims", out);
        burst.run(customers);
        var assigned = burst.withOutcome("ASSIGNED");
        var waiting = burst.withOutcome("WAITLISTED");
        check("clicks with a response", 2L * CUSTOMERS, burst.responseCount());
        check("coupons assigned", COUPONS, assigned.size());
        check("unique codes", COUPONS, codes(assigned).size());
        check("customers on the waitlist", WAITLISTED, waiting.size());
        check("positions without gaps", RequestBurst.areNumbered(waiting, WAITLISTED));
        return burst;
    }

    private void addCoupons(String campaign, List<ClickResult> waiting)
            throws InterruptedException {
        step("%d coupons are added.", MORE);
        mall.post("/api/coupon-campaigns/" + campaign + "/issues", admin, Map.of("quantity", MORE))
                .expect(202);
        awaitServed(campaign, waiting, MORE);
    }

    private void returnCoupons(
            String campaign, List<ClickResult> assigned, List<ClickResult> waiting)
            throws InterruptedException {
        step("%d coupons are returned.", RETURNED);
        for (var result : assigned.subList(0, RETURNED)) {
            mall.delete("/api/coupons/" + result.received(), result.customer().accessToken())
                    .expect(204);
        }
        awaitServed(campaign, waiting, SERVED);
    }

    private void awaitServed(String campaign, List<ClickResult> waiting, int served)
            throws InterruptedException {
        await(
                "the first %,d on the waitlist have a coupon".formatted(served),
                () ->
                        waiting.subList(0, served).stream()
                                .allMatch(result -> code(campaign, result).isPresent()));
        check(
                "waitlisted customers with a coupon",
                served,
                waiting.subList(0, Math.min(waiting.size(), served + 50)).stream()
                        .filter(result -> code(campaign, result).isPresent())
                        .count());
        check(
                "next waitlist position",
                1,
                claim(campaign, waiting.get(served)).get("position").asLong());
    }

    private void checkOneCouponEach(
            String campaign, List<ClickResult> assigned, List<ClickResult> waiting)
            throws InterruptedException {
        List<String> codes = new ArrayList<>(codes(assigned));
        for (var result : waiting.subList(0, SERVED)) {
            code(campaign, result).ifPresent(codes::add);
        }
        check("total unique codes assigned", COUPONS + SERVED, Set.copyOf(codes).size());
        var customers = waiting.subList(0, SERVED).stream().map(ClickResult::customer).toList();
        var served = new Cohort(mall, customers, out);
        await(
                "coupon emails are sent",
                "customers with exactly one coupon email",
                SERVED,
                () -> received(served, "COUPON_ARRIVED", "WAIT_STARTED"));
    }

    private void checkTotals(String campaign) {
        var view = get("/api/coupon-campaigns/" + campaign);
        check("coupons left", 0, view.get("remaining").asLong());
        check("still on the waitlist", WAITLISTED - SERVED, view.get("waiting").asLong());
        var audit = get("/api/coupon-campaigns/" + campaign + "/audit");
        check("campaign: drift", 0, audit.get("drift").asLong());
    }

    private JsonNode claim(String campaign, ClickResult result) {
        return get(
                "/api/coupon-campaigns/" + campaign + "/claims/me",
                result.customer().accessToken());
    }

    private Optional<String> code(String campaign, ClickResult result) {
        return Optional.ofNullable(claim(campaign, result).path("couponCode").asString(null));
    }

    private static Set<String> codes(List<ClickResult> assigned) {
        return assigned.stream().map(ClickResult::received).collect(toSet());
    }
}
