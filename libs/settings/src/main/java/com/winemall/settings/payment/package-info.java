/// The payment methods that a shop can offer, and its bank account.
@NullMarked
package com.winemall.settings.payment;

import org.jspecify.annotations.NullMarked;
