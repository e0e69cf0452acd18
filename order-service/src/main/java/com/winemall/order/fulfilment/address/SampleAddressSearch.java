package com.winemall.order.fulfilment.address;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/// The local demo shop's directory, which needs no key and no network.
@Component
@ConditionalOnProperty(name = "winemall.address-search.provider", havingValue = "SAMPLES")
class SampleAddressSearch implements AddressSearch {

    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private static final List<FoundAddress> SAMPLES =
            List.of(
                    new FoundAddress(
                            "04524",
                            "서울특별시 중구 세종대로 110 (태평로1가)",
                            "110 Sejong-daero, Jung-gu, Seoul",
                            "서울특별시 중구 태평로1가 31 서울특별시청"),
                    new FoundAddress(
                            "30128",
                            "세종특별자치시 정부2청사로 13 (나성동)",
                            "13 Jeongbu 2cheongsa-ro, Sejong-si",
                            "세종특별자치시 나성동 772 정부세종2청사"));

    @Override
    public String country() {
        return "KR";
    }

    @Override
    public SearchResult find(String query) {
        var found = SAMPLES.stream().filter(it -> matches(it, query)).toList();
        return new SearchResult.Found(found, found.size());
    }

    private static boolean matches(FoundAddress address, String query) {
        var text =
                String.join(
                        " ",
                        address.postalCode(),
                        address.line1(),
                        address.latin(),
                        address.landLot());
        return BLANKS.splitAsStream(query.toLowerCase(Locale.ROOT))
                .allMatch(text.toLowerCase(Locale.ROOT)::contains);
    }
}
