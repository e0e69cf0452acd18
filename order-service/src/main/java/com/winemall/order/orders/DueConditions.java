package com.winemall.order.orders;

/// The conditions of polling jobs that belong to other modules, whose SQL must not name the tables
/// of this one (ADR 13).
public final class DueConditions {

    public static final String PAYMENTS = "(select min(due_at) from payment) <= :now";
    public static final String REFUNDS = "(select min(due_at) from refund) <= :now";

    private DueConditions() {}
}
