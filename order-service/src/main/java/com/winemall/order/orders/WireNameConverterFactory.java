package com.winemall.order.orders;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.ConverterFactory;
import org.springframework.core.convert.support.DefaultConversionService;

/// Lets Spring read an enum by its `toString()`, which is its name in the HTTP API and in tables.
/// Spring itself compares `name()`, and so would not read `RESERVED` as `OrderStatus.BACKORDERED`.
/// Spring MVC has this converter; a row mapper has to be given [#CONVERSIONS].
public final class WireNameConverterFactory implements ConverterFactory<String, Enum<?>> {

    public static final ConversionService CONVERSIONS = conversions();

    private static ConversionService conversions() {
        var conversions = new DefaultConversionService();
        conversions.addConverterFactory(new WireNameConverterFactory());
        return conversions;
    }

    @Override
    public <E extends Enum<?>> Converter<String, @Nullable E> getConverter(Class<E> type) {
        return text -> text.isEmpty() ? null : constant(type, text.trim());
    }

    private static <E> E constant(Class<E> type, String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.toString().equals(text))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("unknown constant " + text));
    }
}
