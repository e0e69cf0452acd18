package com.winemall.order.banktransfers;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferReference;
import com.winemall.order.banktransfers.BankTransfer.MatchedBy;
import com.winemall.order.banktransfers.files.StatementLine;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.web.Caller;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Finds the order that a transfer is for. Only orders with an offline payment are considered.
@Component
class OrderMatcher {

    private final OrderRepository orders;
    private final OrderListRepository list;
    private final UserClient users;

    OrderMatcher(OrderRepository orders, OrderListRepository list, UserClient users) {
        this.orders = orders;
        this.list = list;
        this.users = users;
    }

    /// Returns what each text names, in the order of the texts.
    List<Named> byNumber(List<String> texts) {
        var numbers =
                texts.stream()
                        .flatMap(it -> OrderId.numbersIn(it).stream())
                        .collect(Collectors.toSet());
        Map<String, List<Order>> byNumber = new HashMap<>();
        var named = list.findIdsByIdOrNumber(numbers);
        var found = byId(named.values().stream().flatMap(List::stream).toList());
        named.forEach((number, ids) ->
                byNumber.put(
                        number,
                        ids.stream()
                                .map(found::get)
                                .filter(it -> it != null && it.offlinePayment() != null)
                                .toList()));
        return texts.stream().map(it -> named(it, byNumber)).toList();
    }

    /// Returns, by transfer ID, the orders that now have the money of those that it names.
    Map<UUID, List<Order>> namedBy(List<BankTransfer> transfers) {
        var numbers =
                transfers.stream().flatMap(it -> it.numbers().stream()).collect(Collectors.toSet());
        var ids = list.findIdsByIdOrNumber(numbers);
        var orders = current(ids.values().stream().flatMap(List::stream).toList());
        Map<UUID, List<Order>> named = new HashMap<>();
        for (var transfer : transfers) {
            named.put(
                    transfer.id(),
                    transfer.numbers().stream()
                            .flatMap(it -> ids.getOrDefault(it, List.of()).stream())
                            .flatMap(it -> Stream.ofNullable(orders.get(it)))
                            .filter(it -> it.offlinePayment() != null)
                            .toList());
        }
        return named;
    }

    /// Any eight digits may be an order's number by chance, so they count only without a reference.
    private static Named named(String text, Map<String, List<Order>> byNumber) {
        var references =
                TransferReference.in(text).stream().map(TransferReference::orderNumber).toList();
        var numbers =
                (references.isEmpty() ? OrderId.numbersIn(text) : references)
                        .stream()
                                .filter(it -> !byNumber.getOrDefault(it, List.of()).isEmpty())
                                .distinct()
                                .sorted()
                                .toList();
        var candidates =
                numbers.stream()
                        .flatMap(it -> byNumber.getOrDefault(it, List.of()).stream())
                        .toList();
        var unpaid = candidates.stream().filter(it -> it.offline().moneyMissing() > 0).toList();
        var chosen = candidates.size() == 1 ? candidates : unpaid;
        return new Named(
                String.join(" ", numbers),
                chosen.size() == 1 ? chosen.getFirst() : null,
                unpaid,
                references.isEmpty() ? MatchedBy.ORDER_NUMBER : MatchedBy.REFERENCE);
    }

    /// Looks up the customers whose transfers of these amounts are awaited. It calls user-service,
    /// so it must not run in a transaction.
    ///
    /// @param matchedOrders the orders that other transfers name
    Proposals proposals(Set<Long> amounts, Set<OrderId> matchedOrders) {
        var awaited =
                amounts.isEmpty()
                        ? List.<Order>of()
                        : orders.findAll(orders.awaitingTransfer()).stream()
                                .filter(it -> amounts.contains(it.offline().moneyMissing()))
                                .filter(it -> !matchedOrders.contains(it.id()))
                                .sorted(Comparator.comparing(it -> it.placement().at()))
                                .toList();
        Map<CustomerId, Name> names = new HashMap<>();
        var customers = awaited.stream().map(Order::customerId).collect(Collectors.toSet());
        users.withIds(customers, Caller.currentAuthorization())
                .forEach(it -> names.put(it.id(), Name.of(it.name())));
        return new Proposals(new ArrayList<>(awaited), names);
    }

    /// Returns, for each of these orders, the one that has its money now: the order itself, or the
    /// one as which it was reinstated. Unknown ids are left out.
    Map<OrderId, Order> current(Collection<OrderId> ids) {
        var found = byId(ids);
        found.replaceAll((_, order) -> {
            var latest = order;
            while (latest.corrections().reinstatedAs() != null) {
                var successor = Objects.requireNonNull(latest.corrections().reinstatedAs());
                latest = orders.find(successor).orElseThrow();
            }
            return latest;
        });
        return found;
    }

    private Map<OrderId, Order> byId(Collection<OrderId> ids) {
        Map<OrderId, Order> found = new HashMap<>();
        orders.findAll(Set.copyOf(ids)).forEach(it -> found.put(it.id(), it));
        return found;
    }

    /// @param numbers the order numbers that the line references, separated by spaces
    /// @param order the matched order; null if the line references none, or several that await
    ///   payment
    /// @param unpaid the referenced orders that await payment
    record Named(String numbers, @Nullable Order order, List<Order> unpaid, MatchedBy by) {

        /// Returns the orders if there are several and the amount is the sum of their balances, and
        /// otherwise none.
        List<Order> paidTogetherBy(long amount) {
            long sum = unpaid.stream().mapToLong(it -> it.offline().moneyMissing()).sum();
            return unpaid.size() > 1 && sum == amount ? unpaid : List.of();
        }
    }

    /// Proposes each order once.
    record Proposals(List<Order> awaited, Map<CustomerId, Name> names) {

        /// Returns the oldest order with this amount of the one customer who has the payer's name.
        Optional<Order> take(StatementLine line) {
            var payer = Name.of(line.payer().isEmpty() ? line.remittance() : line.payer());
            var fitting =
                    awaited.stream()
                            .filter(it -> it.offline().moneyMissing() == line.amount())
                            .filter(it -> {
                                var name = names.get(it.customerId());
                                return name != null && name.isThatOf(payer);
                            })
                            .toList();
            if (fitting.stream().map(Order::customerId).distinct().count() != 1) {
                return Optional.empty();
            }
            awaited.remove(fitting.getFirst());
            return Optional.of(fitting.getFirst());
        }
    }
}
