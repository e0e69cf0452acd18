package com.winemall.local.bench;

import com.winemall.local.client.Customer;
import java.util.List;
import java.util.function.IntPredicate;
import org.HdrHistogram.Histogram;

/// Places and pays orders, and measures the payments.
final class Purchases implements IntPredicate {

    private final OrderClient client;
    private final List<Customer> customers;
    private final List<String> wines;
    private final Histogram latencies = Load.histogram();

    Purchases(OrderClient client, List<Customer> customers, List<String> wines) {
        this.client = client;
        this.customers = customers;
        this.wines = wines;
    }

    /// @return whether the order is paid
    @Override
    public boolean test(int call) {
        var customer = customers.get(call % customers.size());
        return client.place(customer, wines.get(call % wines.size()), null)
                .filter(order -> isPaid(customer, order))
                .isPresent();
    }

    private boolean isPaid(Customer customer, String order) {
        long began = System.nanoTime();
        if (!client.pay(customer, order)) {
            return false;
        }
        Load.record(latencies, began);
        return true;
    }

    long paid() {
        return latencies.getTotalCount();
    }

    /// From the payment request to the answer PREPARING.
    String latencies() {
        return "%8.1f ms p50, %.1f ms p99"
                .formatted(
                        latencies.getValueAtPercentile(50) / 1000.0,
                        latencies.getValueAtPercentile(99) / 1000.0);
    }
}
