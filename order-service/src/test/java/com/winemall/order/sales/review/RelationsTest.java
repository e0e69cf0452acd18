package com.winemall.order.sales.review;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RelationsTest {

    private final Relations<String> relations = new Relations<>();

    @Test
    void a_member_joins_two_groups_that_share_nothing_with_each_other() {
        relations.addAttribute(relations.add("Kim"), MatchAttribute.PHONE, hash(1));
        relations.addAttribute(relations.add("Lee"), MatchAttribute.CARD, hash(2));
        int park = relations.add("Park");
        relations.addAttribute(park, MatchAttribute.PHONE, hash(1));
        relations.addAttribute(park, MatchAttribute.CARD, hash(2));
        relations.addAttribute(park, MatchAttribute.ADDRESS, hash(3));

        assertThat(relations.groups(_ -> false))
                .containsExactly(
                        new Relations.Group<>(
                                Set.of(MatchAttribute.PHONE, MatchAttribute.CARD),
                                List.of("Kim", "Lee", "Park")));
    }

    @Test
    void a_members_own_values_and_those_of_other_traits_are_not_shared() {
        int kim = relations.add("Kim");
        relations.addAttribute(kim, MatchAttribute.PHONE, hash(1));
        relations.addAttribute(kim, MatchAttribute.PHONE, hash(1));
        relations.addAttribute(relations.add("Lee"), MatchAttribute.CARD, hash(1));

        assertThat(relations.groups("Lee"::equals))
                .containsExactly(new Relations.Group<>(Set.of(), List.of("Lee")));
    }

    private static String hash(int value) {
        return MatchAttribute.cardOf(String.valueOf(value));
    }
}
