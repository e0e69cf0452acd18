package com.winemall.order.sales.review;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Groups orders or entries that share an attribute, directly or through others, with a union-find.
/// It keeps only 64 bits of each hash, in arrays, because a ballot can have a million of them.
final class Relations<T> {

    private final List<T> members = new ArrayList<>();
    private final Map<MatchAttribute, Values> values = new EnumMap<>(MatchAttribute.class);

    /// Returns the number by which [#addAttribute] knows the member.
    int add(T member) {
        members.add(member);
        return members.size() - 1;
    }

    /// A member may have several values of one attribute.
    ///
    /// @param hash the hash from [MatchAttribute], or null if the member has no such value
    void addAttribute(int member, MatchAttribute attribute, @Nullable String hash) {
        if (hash != null) {
            var attributeValues =
                    values.computeIfAbsent(
                            attribute, _ -> new Values(LongStream.builder(), IntStream.builder()));
            attributeValues.hashes().add(HexFormat.fromHexDigitsToLong(hash, 0, 16));
            attributeValues.owners().add(member);
        }
    }

    /// Returns the groups and their members in the order in which they were added. It can be called
    /// only once.
    ///
    /// @param isListedAlone whether a member that shares nothing is a group of its own
    List<Group<T>> groups(Predicate<T> isListedAlone) {
        var parents = IntStream.range(0, members.size()).toArray();
        Map<MatchAttribute, boolean[]> sharing = new EnumMap<>(MatchAttribute.class);
        values.forEach((attribute, attributeValues) ->
                sharing.put(attribute, unite(attributeValues, parents)));
        Map<Integer, Group<T>> groups = new TreeMap<>();
        for (int member = 0; member < parents.length; member++) {
            var shared = sharedBy(member, sharing);
            if (!shared.isEmpty() || isListedAlone.test(members.get(member))) {
                var group =
                        groups.computeIfAbsent(
                                root(member, parents),
                                _ ->
                                        new Group<>(
                                                EnumSet.noneOf(MatchAttribute.class),
                                                new ArrayList<>()));
                group.shared().addAll(shared);
                group.members().add(members.get(member));
            }
        }
        return List.copyOf(groups.values());
    }

    private static List<MatchAttribute> sharedBy(
            int member, Map<MatchAttribute, boolean[]> sharing) {
        return sharing.entrySet().stream()
                .filter(it -> it.getValue()[member])
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Unites the owners of equal values, and returns for each member whether it shares one.
    private static boolean[] unite(Values attributeValues, int[] parents) {
        var hashes = attributeValues.hashes().build().toArray();
        var owners = attributeValues.owners().build().toArray();
        var sorted = Arrays.stream(hashes).sorted().toArray();
        var firstOwners = new int[sorted.length];
        Arrays.fill(firstOwners, -1);
        var isSharing = new boolean[parents.length];
        for (int i = 0; i < hashes.length; i++) {
            int slot = Arrays.binarySearch(sorted, hashes[i]);
            int first = firstOwners[slot];
            if (first < 0) {
                firstOwners[slot] = owners[i];
            } else if (first != owners[i]) {
                isSharing[first] = true;
                isSharing[owners[i]] = true;
                int one = root(first, parents);
                int other = root(owners[i], parents);
                parents[Math.max(one, other)] = Math.min(one, other);
            }
        }
        return isSharing;
    }

    private static int root(int member, int[] parents) {
        int at = member;
        while (parents[at] != at) {
            parents[at] = parents[parents[at]];
            at = parents[at];
        }
        return at;
    }

    private record Values(LongStream.Builder hashes, IntStream.Builder owners) {}

    /// @param shared the attributes shared by at least two members
    record Group<T>(Set<MatchAttribute> shared, List<T> members) {}
}
