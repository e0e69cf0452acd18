package com.winemall.orchestrator.audit.rules;

import com.winemall.audit.AuditRule;
import com.winemall.starter.clients.ShopService;
import java.util.List;
import java.util.Set;

/// Reconciles a read model with its source. A read model is built from another service's events, so
/// a lost event leaves it permanently stale. Both services list `items` for each order, user, wine
/// or sale, and the read model must have every source item (ADR 18).
///
/// @param itemsIfAbsent the items that count as present if the read model does not list the id
public record ReadModelRule(
        AuditRule id, FactList source, FactList readModel, Set<String> itemsIfAbsent) {

    public static final ReadModelRule USERS =
            new ReadModelRule(
                    AuditRule.USER_IS_IN_SYNC,
                    new FactList(ShopService.USERS, "users"),
                    new FactList(ShopService.NOTIFICATIONS, "customers"),
                    Set.of());

    public static final ReadModelRule ADDRESSES =
            new ReadModelRule(
                    AuditRule.ADDRESS_HAS_USER,
                    new FactList(ShopService.NOTIFICATIONS, "customers-with-address"),
                    new FactList(ShopService.USERS, "users"),
                    Set.of());

    public static final ReadModelRule FORMER_USERS =
            new ReadModelRule(
                    AuditRule.DELETION_IS_IN_SYNC,
                    new FactList(ShopService.USERS, "former-users"),
                    new FactList(ShopService.ORDERS, "former-customers"),
                    Set.of());

    public static final ReadModelRule EMAILS =
            new ReadModelRule(
                    AuditRule.PROGRESS_HAS_EMAIL,
                    new FactList(ShopService.ORDERS, "due-emails"),
                    new FactList(ShopService.NOTIFICATIONS, "written-emails"),
                    Set.of());

    public static final ReadModelRule OFFERS =
            new ReadModelRule(
                    AuditRule.SHARE_HAS_OFFER,
                    new FactList(ShopService.ORDERS, "due-offers"),
                    new FactList(ShopService.NOTIFICATIONS, "written-emails"),
                    Set.of());

    public static final ReadModelRule GRADES =
            new ReadModelRule(
                    AuditRule.LARGE_ORDER_MAKES_VIP,
                    new FactList(ShopService.ORDERS, "large-orders"),
                    new FactList(ShopService.USERS, "graded-orders"),
                    Set.of("MAKES_NO_VIP"));

    /// A paid order without stock breaks an [OrderRule] instead.
    public static final ReadModelRule SHIPMENTS =
            new ReadModelRule(
                    AuditRule.SHIPMENT_IS_IN_SYNC,
                    new FactList(ShopService.ORDERS, "shipments"),
                    new FactList(ShopService.PRODUCTS, "shipments"),
                    Set.of("SENT", "IN_SHOP"));

    public static final ReadModelRule PACK_SIZES =
            new ReadModelRule(
                    AuditRule.PACK_SIZE_IS_IN_SYNC,
                    new FactList(ShopService.PRODUCTS, "pack-sizes"),
                    new FactList(ShopService.ORDERS, "pack-sizes"),
                    Set.of("PACK_SIZE 1"));

    public static final List<ReadModelRule> ALL =
            List.of(USERS, ADDRESSES, FORMER_USERS, EMAILS, OFFERS, GRADES, SHIPMENTS, PACK_SIZES);
}
