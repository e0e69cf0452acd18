/// The gateway's copy of the merchant's settings (ADR 61).
@NullMarked
package com.winemall.gateway.settings;

import org.jspecify.annotations.NullMarked;
