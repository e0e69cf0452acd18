package com.winemall.order.orders.web;

import com.winemall.order.orders.WireNameConverterFactory;
import org.springframework.format.FormatterRegistry;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Reads the enums in the parameters of requests with the [WireNameConverterFactory].
@Component
class EnumParameterConfigurer implements WebMvcConfigurer {

    @Override
    public void addFormatters(FormatterRegistry registry) {
        registry.addConverterFactory(new WireNameConverterFactory());
    }
}
