/// Each service's read model of the merchant's settings (ADR 61).
@NullMarked
package com.winemall.starter.settings;

import org.jspecify.annotations.NullMarked;
