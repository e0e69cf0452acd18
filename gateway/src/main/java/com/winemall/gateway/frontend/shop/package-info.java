/// The shop's public settings, pictures and legal files. Start with [ShopController].
@NullMarked
package com.winemall.gateway.frontend.shop;

import org.jspecify.annotations.NullMarked;
