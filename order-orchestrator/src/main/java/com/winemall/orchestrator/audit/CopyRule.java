package com.winemall.orchestrator.audit;

import java.util.List;
import java.util.Set;

/// Something that one service knows only from the events of another one, so that a lost event
/// leaves it wrong for good. Both services list `items` for each order, member, wine or sale, and
/// the copy must have every item of the original (ADR 70).
///
/// @param withoutCopy the items that count as copied if the copy's list does not have the id
public record CopyRule(String sentence, FactList original, FactList copy, Set<String> withoutCopy) {

    static final CopyRule MEMBERS =
            new CopyRule(
                    "mails go to every member's present address, with their present choices",
                    new FactList("user-service", "members"),
                    new FactList("notification-service", "customers"),
                    Set.of());

    static final CopyRule ADDRESSES =
            new CopyRule(
                    "every address that mails go to belongs to a member",
                    new FactList("notification-service", "customers-with-address"),
                    new FactList("user-service", "members"),
                    Set.of());

    static final CopyRule FORMER_MEMBERS =
            new CopyRule(
                    "the orders of every deleted account are treated as a former customer's",
                    new FactList("user-service", "former-members"),
                    new FactList("order-service", "former-customers"),
                    Set.of());

    static final CopyRule MAILS =
            new CopyRule(
                    "every payment, pick-up, shipment, withdrawal and refund has its mail",
                    new FactList("order-service", "due-mails"),
                    new FactList("notification-service", "written-mails"),
                    Set.of());

    static final CopyRule OFFERS =
            new CopyRule(
                    "every customer on the list of an open allocation has their offer",
                    new FactList("order-service", "due-offers"),
                    new FactList("notification-service", "written-mails"),
                    Set.of());

    static final CopyRule GRADES =
            new CopyRule(
                    "exactly the large paid orders make their customers VIPs",
                    new FactList("order-service", "large-orders"),
                    new FactList("user-service", "graded-orders"),
                    Set.of("MAKES_NO_VIP"));

    /// A paid order without stock breaks a [Rule] instead.
    static final CopyRule SHIPMENTS =
            new CopyRule(
                    "the stock knows which paid orders have left the shop",
                    new FactList("order-service", "shipments"),
                    new FactList("product-service", "shipments"),
                    Set.of("SENT", "IN_SHOP"));

    static final CopyRule PACK_SIZES =
            new CopyRule(
                    "orders count the bottles of a case as the catalogue does",
                    new FactList("product-service", "pack-sizes"),
                    new FactList("order-service", "pack-sizes"),
                    Set.of("PACK_SIZE 1"));

    static final List<CopyRule> ALL =
            List.of(
                    MEMBERS,
                    ADDRESSES,
                    FORMER_MEMBERS,
                    MAILS,
                    OFFERS,
                    GRADES,
                    SHIPMENTS,
                    PACK_SIZES);

    /// Returns whether a check of the audit is one of these rules.
    public static boolean isOne(String check) {
        return ALL.stream().anyMatch(rule -> check.startsWith(rule.sentence()));
    }

    /// @param name of the service's `AuditFacts`
    record FactList(String service, String name) {}
}
